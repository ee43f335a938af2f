import { type ModuleFetcher, type RootSource, sharedVariableNames } from "../root-source.js";
import type { RootOutlines } from "../states/root-outlines.js";
import { inputsOfRoot, loadUninitializedRoot, type RootSketch } from "../states/sketch-root.js";

/**
 * Load a root of any kind without `init`. With `remote`, missing modules and sources are downloaded. Undefined for a unit
 * whose source cannot be evaluated.
 */
export async function sketchRoot(root: RootSource, remote?: ModuleFetcher): Promise<RootSketch | undefined> {
  await root.chooseDialect?.();
  if (root.unit) return (await import("../states/sketch-unit.js")).sketchUnit(root, root.unit, remote);
  const sketch = await loadUninitializedRoot(root, remote);
  const given = await sharedVariableNames({ variables: root.options.variables ?? [] });
  return { ...sketch, inputs: await inputsOfRoot(root, sketch.project, given) };
}

/**
 * The roots that call a remote module which reads a state, or which cannot be downloaded. Many roots call the same modules,
 * so a root is loaded only if it calls one that has not been ruled out.
 */
export async function rootsWhoseModulesReadStates(
  roots: Iterable<RootSource>,
  outlines: RootOutlines,
  remote: ModuleFetcher,
): Promise<readonly string[]> {
  const unrelated = new Set<string>();
  const names: string[] = [];
  for (const root of roots) {
    const calls = (outlines.get(root.name)?.missingModules ?? []).map((call) => JSON.stringify(call));
    if (calls.every((call) => unrelated.has(call))) continue;
    if (await callsOnlyUnrelatedModules(root, remote)) for (const call of calls) unrelated.add(call);
    else names.push(root.name);
  }
  return names;
}

async function callsOnlyUnrelatedModules(root: RootSource, remote: ModuleFetcher): Promise<boolean> {
  let hasRelated = false;
  const resolve: ModuleFetcher["resolve"] = async (request, options) => {
    const found = await remote.resolve(request, options);
    hasRelated ||= found !== "unrelated";
    return found;
  };
  return (await sketchRoot(root, { resolve }))?.isPartial === false && !hasRelated;
}
