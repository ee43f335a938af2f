import { compareStrings } from "@landform/cty";
import { addToGroup, type Diagnostic, engineLimitOf } from "@landform/diagnostics";
import type { Picture } from "../picture/picture.js";
import { type Doubt, either, type Flow, memberOf, noted, record, tracesIn } from "./flow.js";
import { directoryOf, type LinkedRoot, linkedRoots, modulesOf, writtenRange } from "./linked-root.js";
import type { ModuleFlows } from "./module-flows.js";
import { flowsOfRoots, type OtherRoots, type RootFlows } from "./root-flows.js";
import { findSubjects, type Subject } from "./subject.js";

/** A line on which a block takes the subject, or with a `doubt` may take it. */
export interface Use {
  readonly root: string;
  readonly address: string;
  /** Absolute. */
  readonly file: string;
  readonly line: number;
  readonly doubt?: Doubt | undefined;
}

export interface Search<Found> {
  readonly uses: readonly Found[];
  /** For each root that has not been fully searched, the reasons as clauses. */
  readonly gaps: ReadonlyMap<string, readonly string[]>;
}

/** An output that has a part of the subject. */
interface Carrier {
  readonly root: LinkedRoot;
  readonly name: string;
  readonly flow: Flow;
}

/** Where an address is looked up: in the root modules of these roots, or in each use of the module in an absolute directory. */
export type AddressHome = { readonly roots: readonly string[] } | { readonly module: string };

/** The blocks in all roots that take the value at `address`. */
export async function findUses(
  picture: Picture,
  home: AddressHome,
  address: string,
): Promise<Search<Use> | Diagnostic> {
  const roots = await linkedRoots(picture);
  const subjects = new Map<LinkedRoot, Subject[]>();
  let problem: Diagnostic | undefined;
  for (const root of roots)
    for (const found of lookUp(address, home, root))
      if ("severity" in found) problem ??= found;
      else for (const subject of found) addToGroup(subjects, root, subject);
  if (subjects.size === 0) {
    const detail = "No root that uses this module can be loaded. Run validate -all to see why.";
    return problem ?? { severity: "error", summary: "Address not found", detail };
  }
  // A read of an unknown state may mean any root. It gets the outputs that the previous round has found.
  let carriers: readonly Carrier[] = [];
  for (;;) {
    const round = searchOnce(roots, subjects, carriers);
    if (!round.hasUnclearReads || round.carriers.length <= carriers.length) return round;
    carriers = round.carriers;
  }
}

function lookUp(address: string, home: AddressHome, root: LinkedRoot): readonly ReturnType<typeof findSubjects>[] {
  if ("roots" in home) return home.roots.includes(root.source.name) ? [findSubjects(address, root)] : [];
  const nodes = modulesOf(root).filter((node) => directoryOf(root, node) === home.module);
  return nodes.map((node) => findSubjects(address, root, node));
}

function searchOnce(
  roots: readonly LinkedRoot[],
  subjects: ReadonlyMap<LinkedRoot, readonly Subject[]>,
  earlier: readonly Carrier[],
) {
  let hasUnclearReads = false;
  const byName = Map.groupBy(earlier, ({ name }) => name);
  const possibleOutputs: OtherRoots["possibleOutputs"] = (cause) => {
    hasUnclearReads = true;
    return record(byName.keys(), (name) => either((byName.get(name) ?? []).flatMap((each) => asPossible(each, cause))));
  };
  const uses: Use[] = [];
  const carriers: Carrier[] = [];
  const gaps = new Map<string, readonly string[]>();
  for (const flows of flowsOfRoots(roots, (root) => subjects.get(root) ?? [], { possibleOutputs })) {
    const reasons = [...flows.root.gaps];
    try {
      // In the order of their declarations, a long chain of locals does not deepen the stack.
      for (const flow of flows.modules?.allValues() ?? []) tracesIn(flow);
      for (const use of usesIn(flows)) uses.push(use);
      carriers.push(...carriersOf(flows));
      if (flows.modules) reasons.push(...valuesTakenByPrograms(flows.modules));
    } catch (error) {
      if (engineLimitOf(error) !== "stack") throw error;
      reasons.push("its references are nested too deeply");
    }
    if (reasons.length > 0) gaps.set(flows.root.source.name, reasons);
  }
  return { uses: uses.sort(byPlace), gaps, carriers, hasUnclearReads };
}

function asPossible({ root, flow }: Carrier, cause: string | undefined): readonly Flow[] {
  if (cause === undefined && root.loaded?.location !== undefined) return [];
  const detail =
    cause ??
    `The files do not say where the state of ${root.source.name} is. A root block with its workspace or its backend's arguments would settle it.`;
  return [noted(flow, { doubt: { reason: "unknown-upstream", detail } })];
}

function* usesIn(flows: RootFlows): Iterable<Use> {
  const root = flows.root.source.name;
  for (const { address, flows: taken } of flows.blockReads()) {
    const lines = new Map<string, Use>();
    for (const { range, doubt } of taken.flatMap(tracesIn)) {
      if (range === undefined) continue;
      const { filename: file, start } = writtenRange(flows.root, range);
      const place = `${start.line} ${file}`;
      if (!lines.has(place) || doubt === undefined) lines.set(place, { root, address, file, line: start.line, doubt });
    }
    yield* lines.values();
  }
}

function carriersOf(flows: RootFlows): readonly Carrier[] {
  const outputs = flows.outputs();
  return [...(outputs.names ?? [])]
    .map((name) => ({ root: flows.root, name, flow: memberOf(outputs, name) }))
    .filter(({ flow }) => tracesIn(flow).length > 0);
}

/** What TypeScript does with the result of `known` leaves no reference. */
function valuesTakenByPrograms(flows: ModuleFlows): readonly string[] {
  const own = [...(flows.node.module.program?.knownVariables ?? [])]
    .filter((name) => tracesIn(flows.value(`var.${name}`)).length > 0)
    .map((name) => `its TypeScript takes ${flows.addressOf(`var.${name}`)} with known()`);
  return [...own, ...flows.children().flatMap(valuesTakenByPrograms)];
}

export function byPlace(a: Omit<Use, "doubt">, b: Omit<Use, "doubt">): number {
  return (
    compareStrings(a.root, b.root) ||
    compareStrings(a.file, b.file) ||
    a.line - b.line ||
    compareStrings(a.address, b.address)
  );
}
