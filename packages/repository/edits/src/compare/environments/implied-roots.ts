import { formatRootBlock, type RootBlock } from "@landform/repository";
import type { Comparison, RootsFileNote } from "../comparison.js";
import type { Session } from "../run/environment.js";
import type { BackendChoice } from "./backend-choices.js";
import type { BlockArguments } from "./block-arguments.js";
import type { SharedStates } from "./shared-states.js";

/** An environment that has no name in a roots file. */
export interface FoundEnvironment {
  readonly name: string;
  readonly workspace: string;
  /** The real directory of its root. */
  readonly directory: string;
  readonly choice: BackendChoice;
  /** Its root has further backends, which may have been left out. */
  readonly hasOtherBackends: boolean;
  /** Undefined unless it is the same. */
  readonly block: BlockArguments | undefined;
}

export interface ImpliedRoots {
  /** Their paths are absolute. */
  readonly files: Comparison["files"];
  readonly notes: readonly RootsFileNote[];
}

/** The `root` blocks that declare the environments which are the same, by roots file. */
export function impliedRoots(found: readonly FoundEnvironment[], shared: SharedStates, session: Session): ImpliedRoots {
  const hasValues = session.set.variables.some(({ kind }) => kind === "value");
  const blocks: RootBlock[] = [];
  const notes: { readonly name: string; readonly text: string }[] = [];
  for (const [directory, ofRoot] of Map.groupBy(found, (each) => each.directory)) {
    const labels = declaredLabels(directory, session);
    for (const environment of ofRoot) {
      const { name, block, hasOtherBackends } = environment;
      if (block === undefined) continue;
      const isAlone = ofRoot.length === 1 && labels.size === 0 && !hasOtherBackends;
      const isEmpty = isAlone && Object.values(block.values).every((each) => each === undefined);
      if (isEmpty && refusalOf(block, isAlone) === undefined) continue;
      const isShared = block.state !== undefined && shared.otherUsers(block.state, directory).length > 0;
      const refusal = hasValues ? afterValues : isShared ? sharedState : refusalOf(block, isAlone);
      const text = refusal ?? noteOnWithheld(block);
      if (text !== undefined) notes.push({ name, text });
      if (refusal !== undefined) continue;
      const label = isAlone ? undefined : freeLabel(environment, labels);
      if (label !== undefined) labels.add(label);
      blocks.push(formatRootBlock(directory, block.values, label));
    }
  }
  return {
    files: [...Map.groupBy(blocks, ({ file }) => file)].map(([file, own]) => ({
      file,
      text: `${own.map(({ text }) => text).join("\n\n")}\n`,
    })),
    notes: [...Map.groupBy(notes, ({ text }) => text)].map(([text, own]) => ({
      text,
      environments: own.map(({ name }) => name),
    })),
  };
}

const afterValues =
  "No root block is suggested for landform.roots.hcl, because it would omit or hard-code the value that you passed with -var. To get one, set that value in a variable file or as TF_VAR_NAME, and compare again.";
const sharedState =
  "No root block is suggested for landform.roots.hcl, because environments of different root modules use the same state. Declare only the one that owns it.";
const otherValues =
  "No root block is suggested for landform.roots.hcl, because the variables or inputs in that file would give other values than were compared. Write the block yourself.";
const otherState =
  "No root block is suggested for landform.roots.hcl, because the state's location comes from your last init, or from an argument that may hold a credential. To get one, pass a file with -backend-config.";

/** A root without environments keeps the arguments of its last `init`, unless its block names others. */
function refusalOf({ values, withheld, locatesState, getsOtherValues }: BlockArguments, isAlone: boolean) {
  if (getsOtherValues) return otherValues;
  const keepsBackend = isAlone && !values.backend_files && !values.backend_config && withheld.length === 0;
  return locatesState || keepsBackend ? undefined : otherState;
}

function noteOnWithheld({ withheld }: BlockArguments): string | undefined {
  if (withheld.length === 0) return undefined;
  return `The root blocks leave out ${withheld.join(", ")}. Keep passing that to init with -backend-config.`;
}

function declaredLabels(directory: string, { set, copy }: Session): Set<string> {
  const here = [...set.roots.values()].filter(
    ({ options }) => copy.scratch.realPathOf(options.directory) === directory,
  );
  return new Set(here.flatMap(({ settings }) => settings.instance ?? []));
}

/** Two blocks with one label would be merged into one environment. */
function freeLabel({ choice, workspace }: FoundEnvironment, taken: ReadonlySet<string>): string {
  const names = new Set([...choice.names.slice(0, 1), ...(workspace === "default" ? [] : [workspace])]);
  const wanted = [...names].join("-").replace(/^\W|[^\w.-]/g, "_") || "default";
  let label = wanted;
  for (let number = 2; taken.has(label); number++) label = `${wanted}-${number}`;
  return label;
}
