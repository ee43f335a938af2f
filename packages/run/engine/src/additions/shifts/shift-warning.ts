import { formatModuleInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { commandFor, type Dialect, shellWord } from "@landform/dialect";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import type { SchemaSource } from "../../providers/schemas.js";
import { altersObject, type CountedList, countedLists, type Shift } from "./counted-lists.js";
import { findShift } from "./find-shift.js";
import { renumber } from "./renumber.js";
import { type SharedShifts, type ShiftedList, withSharedShifts } from "./shared-shifts.js";

/**
 * The most `state mv` commands that the warning lists. With more, it suggests only a change to `for_each`, provided
 * that the code is in the user's own modules.
 */
const mostCommands = 24;

/**
 * One warning about all `count` lists whose items have changed position, as when the first item is removed. The plan
 * then destroys objects that are still wanted, or gives them their neighbours' names. The warning shows no values.
 */
export function shiftWarning(
  plan: Plan,
  { config, dialect }: { readonly config: ModuleNode; readonly dialect: Dialect },
  schemas: SchemaSource,
): Diagnostic | undefined {
  const { shifted, doubtful } = shiftedLists(plan, config, schemas);
  const [first] = shifted;
  if (first === undefined) return undefined;
  const numbered = [...new Set(shifted.flatMap((each) => each.numbered))];
  const isPartial = plan.errored || plan.deferred.length + plan.targets.length + plan.excludes.length > 0;
  const paragraphs = [
    problem(first, shifted),
    doubtful.length > 0 &&
      `The steps below do not cover ${doubtful.map(({ address }) => address).join(", ")}. If such a block's objects belong to the same items, move them in the same way before you apply.`,
    ...remedies(shifted, config, commandFor(dialect.target)),
    numbered.length > 0 &&
      `Also give each item the value that it has now for ${listed(numbered)}, which would otherwise stay with the index.`,
    isPartial && "This plan is partial. Do the same for any other block that uses the list.",
  ];
  const detail = paragraphs.filter(Boolean).join("\n\n");
  return warningAt(first.list.block.count?.range, "Items of a count list have shifted", detail);
}

function shiftedLists(plan: Plan, config: ModuleNode, schemas: SchemaSource): SharedShifts {
  const none = { shifted: [], doubtful: [] };
  if (plan.mode !== "normal" || !plan.changes.some((each) => altersObject(each) && hasIndex(each))) return none;
  const lists = countedLists(plan, config, schemas);
  const evident = new Map<CountedList, Shift>();
  for (const list of lists) {
    const shift = findShift(list);
    if (shift.size > 0) evident.set(list, shift);
  }
  if (evident.size === 0) return none;
  const { shifted, doubtful } = withSharedShifts(evident, lists, config);
  // Leave out the lists inside a shifted module instance. They move together with that instance, and until then the
  // plan compares them with the wrong objects.
  const moving = new Set(
    shifted.flatMap(({ list, shift }) => [...shift].flat().map((index) => `${list.address}[${index}]`)),
  );
  const isOutside = ({ module }: CountedList): boolean =>
    !module.some((_, depth) => moving.has(formatModuleInstance(module.slice(0, depth + 1))));
  return { shifted: shifted.filter(({ list }) => isOutside(list)), doubtful: doubtful.filter(isOutside) };
}

function hasIndex({ address }: ResourceInstanceChange): boolean {
  return typeof address.key === "number" || address.module.some(({ key }) => typeof key === "number");
}

function problem({ list, shift }: ShiftedList, all: readonly ShiftedList[]): string {
  const [[from, to] = []] = shift;
  const others = all.slice(1).map((each) => each.list.address);
  return [
    `The item of ${list.address}[${from}] is now at index ${to}${shift.size > 1 ? `, and ${shift.size - 1} more moved` : ""}.`,
    "Objects stay at their index, so this plan destroys objects that are still listed, or gives them their neighbours' names.",
    ...(others.length > 0 ? [`This also affects ${listed(others)}.`] : []),
  ].join(" ");
}

function remedies(shifted: readonly ShiftedList[], config: ModuleNode, command: string): readonly string[] {
  const commands = shifted
    .flatMap(({ list, shift }) => renumber(list, shift))
    .map(([from, to]) => `  ${command} state mv ${shellWord(from)} ${shellWord(to)}`);
  const renumbering = `run these commands in this order, and plan again:\n\n${commands.join("\n")}`;
  if (!shifted.every(({ list }) => isOwnCode(list, config))) return [`To keep the objects, ${renumbering}`];
  const lasting = `change count to for_each in ${shifted.length > 1 ? "these blocks" : "this block"}, and run:\n\n  ${command} moves -write`;
  if (commands.length > mostCommands) return [`To keep the objects, ${lasting}`];
  return [`To keep the objects, ${renumbering}`, `Or, in place of those commands, ${lasting}`];
}

function isOwnCode({ module }: CountedList, config: ModuleNode): boolean {
  const names = module.map(({ name }) => name);
  return names.every((_, depth) => moduleAt(config, names.slice(0, depth + 1))?.call?.sourceAddress?.kind === "local");
}

function listed(names: readonly string[]): string {
  return abridge(names, 12).join(", ");
}
