import type { StateLocation } from "@landform/backends";
import { type Graph, GraphDraft } from "@landform/dag";
import type { Diagnostic } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { type Picture, type StateRead, soleOwner, type Upstream } from "@landform/repository/picture";
import { rootError } from "@landform/repository/roots";
import type { LoadedRoot } from "../loaded-root.js";
import type { Root, RootSet } from "../root.js";
import type { Purpose } from "./load-root.js";

export interface LinkedRoot extends LoadedRoot {
  /** The names of the roots that this root depends on. */
  readonly dependsOn: readonly string[];
  /** The data blocks that read another root. */
  readonly reads: readonly { readonly address: string; readonly root: string }[];
}

/** Loaded roots with their dependencies, which may have cycles. */
export interface LinkedRoots
  extends Pick<RootSet, "directory" | "chdir" | "moves" | "past" | "stacks" | "sources" | "unevaluated"> {
  /** The roots that have been loaded. */
  readonly roots: ReadonlyMap<string, LinkedRoot>;
  /** Every root of the set, loaded or not. */
  readonly allRoots: ReadonlyMap<string, Root>;
  readonly graph: Graph<string>;
  /** The root of the set whose state is at `location`. */
  readonly rootAt: (location: StateLocation) => string | undefined;
  /** The set's roots, and the others that take part in its checks. */
  readonly picture: Picture;
}

export interface Linking {
  readonly purpose: Purpose;
  readonly loaded: ReadonlyMap<string, LoadedRoot>;
  /** Whether a root of the picture belongs to the set. */
  readonly isMember: (name: string) => boolean;
}

/** Add to a loaded root its dependencies within the set, and the problems of those links. */
export function withUpstream(root: LoadedRoot, upstream: Upstream, { purpose, loaded, isMember }: Linking): LinkedRoot {
  const reads = upstream.reads.flatMap(({ address, owners }) => {
    const other = soleOwner(owners);
    return other !== undefined && isMember(other) ? [{ address, root: other }] : [];
  });
  // A unit that waits for outputs is loaded again with them, so what its sketch lacks is no problem yet.
  const checked = root.isSketch && purpose === "run" ? [] : upstream.reads;
  const unmatched = checked.filter(({ location, owners }) => location !== undefined && owners.length === 0);
  const diagnostics = [
    ...root.diagnostics,
    ...unresolvedWarnings(root.name, checked),
    ...unmatchedWarnings(purpose === "graph" ? unmatched : []),
    ...(root.former ? [] : inputBlockErrors(root, loaded)),
  ];
  return { ...root, reads, dependsOn: upstream.dependsOn.filter(isMember), diagnostics };
}

export function graphOf(names: readonly string[], dependenciesOf: (name: string) => readonly string[]): Graph<string> {
  const draft = new GraphDraft<string>();
  for (const name of names) draft.add(name);
  for (const name of names)
    for (const other of dependenciesOf(name)) if (other !== name) draft.connect({ vertex: name, waitsFor: other });
  return draft.finish();
}

function unresolvedWarnings(name: string, reads: readonly StateRead[]): readonly Diagnostic[] {
  const blocks = new Set(reads.filter(({ location }) => location === undefined).map(({ block }) => block));
  return [...blocks].map((block) => ({
    severity: "warning",
    summary: "Remote state is not known before planning",
    detail: `The state that data.${block.type}.${block.name} reads depends on more than local values and the variables that are set, so landform cannot tell which root must run before this one. If it belongs to another root, add that root to depends_on of "${name}" in ${rootsFileName}.`,
    subject: block.range,
  }));
}

function unmatchedWarnings(reads: readonly StateRead[]): readonly Diagnostic[] {
  if (reads.length === 0) return [];
  const detail = `These data sources read a state that belongs to no root here: ${[...new Set(reads.map(({ address }) => address))].join(", ")}.`;
  return [{ severity: "warning", summary: "Remote state matches no root", detail }];
}

function inputBlockErrors(root: LoadedRoot, roots: ReadonlyMap<string, LoadedRoot>): readonly Diagnostic[] {
  return root.settings.inputs.flatMap(({ variable, root: from, output, range }) => {
    const source = roots.get(from);
    if (from === root.name)
      return [rootError("Cycle between roots", `${from} takes an input from itself. Name another root.`, range)];
    if (root.project.rootErrors.length === 0 && !root.project.root.module.variables.has(variable)) {
      const detail = `${root.name} declares no variable "${variable}". Correct the name or add a "variable" block.`;
      return [rootError("Value for undeclared variable", detail, range)];
    }
    if (
      source === undefined ||
      source.unit?.unprepared ||
      source.project.rootErrors.length > 0 ||
      source.project.root.module.outputs.has(output)
    )
      return [];
    const detail = `${from} declares no output "${output}". Correct the name or add an "output" block.`;
    return [rootError("Missing output", detail, range)];
  });
}
