import { formatModuleInstance, formatResourceInstance } from "@landform/addrs";
import { escapeLine, formatCount } from "@landform/diagnostics";
import { type RunningCall, timedLine } from "./operation-progress.js";
import { shortened } from "./text-width.js";

interface ListedCall extends RunningCall {
  /** The addresses of the components that the object is in, outermost first. */
  readonly components?: readonly string[] | undefined;
}

/** The group in which the view lists an object, and its name there. The group is empty at the top of a root. */
function placeOf({ address, components = [] }: ListedCall): { readonly group: string; readonly name: string } {
  const { module, resource, key } = address;
  const name = formatResourceInstance(resource, key);
  if (components.length === 0) return { group: formatModuleInstance(module), name };
  const componentsAt = (depth: number): readonly string[] => {
    const prefix = module
      .slice(0, depth)
      .map((call) => `module.${call.name}.`)
      .join("");
    return components.filter((each) => each.startsWith(`${prefix}component.`)).map((each) => each.slice(prefix.length));
  };
  const steps = module.flatMap((call, depth) => [formatModuleInstance([call]), ...componentsAt(depth + 1)]);
  return { group: [...componentsAt(0), ...steps].join(" > "), name };
}

/** `text` after the name of its root, if the run has several. */
export function inRootText(root: string | undefined, text: string): string {
  return escapeLine(root === undefined ? text : `[${root}] ${text}`.trimEnd());
}

/** The oldest calls that fit in `room`, below a heading for each root and group. */
export function runningLines(
  calls: readonly ListedCall[],
  room: { readonly rows: number; readonly columns: number },
  now: number,
): readonly string[] {
  const rows = calls.slice(0, Math.max(0, room.rows)).map((call) => {
    const { root, verb, since } = call;
    const { group, name } = placeOf(call);
    const start = timedLine(now - since, `${verb} `);
    return {
      heading: inRootText(root, group),
      text: `${start}${shortened(escapeLine(name), room.columns - start.length)}`,
    };
  });
  for (let count = rows.length; count > 0; count--) {
    const groups = Map.groupBy(rows.slice(0, count), ({ heading }) => heading);
    // Sorting keeps a root's groups together, and puts the objects without a heading first.
    const lines = [...groups.keys()]
      .sort()
      .flatMap((heading) => [
        ...(heading === "" ? [] : [`  ${shortened(heading, room.columns - 2)}`]),
        ...(groups.get(heading) ?? []).map(({ text }) => text),
      ]);
    if (count < calls.length) lines.push(`  and ${formatCount(calls.length - count)} more`);
    if (lines.length <= room.rows) return lines;
  }
  return [];
}
