import { dynamicUnknown } from "@landform/cty";
import { hasErrors } from "@landform/diagnostics";
import { EarlyPlaces } from "@landform/engine";
import { HeadStart, type WaitingRoot } from "@landform/project";
import type { LinkedRoot } from "../link/link-roots.js";
import type { RootsRun } from "../root.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";
import type { Planning } from "./plan-root.js";

/** Returns the function that lets a waiting root of one round refresh meanwhile. `run` has the root's own options. */
export function createHeadStarts({
  set,
  moves,
}: Pick<Planning, "set" | "moves">): (root: LinkedRoot, run: RootsRun) => HeadStart | undefined {
  const places = new EarlyPlaces();
  return (root, run) => {
    const { name, isLoaded, diagnostics } = root;
    const isSound = isLoaded && !hasErrors([...diagnostics, ...moves.diagnosticsOf(name)]);
    if (!isSound || moves.transferOf(name) !== undefined || followsHooks(root, set)) return undefined;
    return new HeadStart(waitingRoot(root, run), places, run);
  };
}

/** A hook of the root, or of a selected one above it, may prepare what its providers need, such as a login. */
function followsHooks(root: LinkedRoot, { roots, selected }: Planning["set"]): boolean {
  const reached = new Set([root.name]);
  for (const name of reached) {
    const { unit, dependsOn = [] } = roots.get(name) ?? {};
    // A unit whose settings need outputs may have hooks too.
    if (unit !== undefined && unit.described?.settings?.hooks.length !== 0 && selected.includes(name)) return true;
    for (const other of dependsOn) reached.add(other);
  }
  return false;
}

async function waitingRoot(root: LinkedRoot, run: RootsRun): Promise<WaitingRoot | undefined> {
  // In `root.inputs`, a unit lacks the required variables that outputs set.
  const known = root.unit ? await root.unit.beforeOutputs(root, run) : { inputs: root.inputs, run };
  if (known === undefined || hasErrors(known.inputs.diagnostics)) return undefined;
  const variables = new Map(known.inputs.value);
  for (const { variable } of root.settings.inputs) variables.set(variable, { value: dynamicUnknown, source: "caller" });
  return { project: withCrossRootSecretsMasked(root.project, []), variables, options: known.run.options ?? {} };
}
