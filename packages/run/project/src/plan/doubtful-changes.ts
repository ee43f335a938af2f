import { type AbsResource, configResourceOf, formatConfigResource } from "@landform/addrs";
import { callsSensitiveOutput } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { concealedPaths } from "@landform/cty";
import { dependencyTest, isStateReader, type Plan, type ResourceInstanceChange } from "@landform/plan";

/**
 * A test for the changes whose old values may come from a secret, in a state without a record of marks: those of the objects
 * that hold an unmarked secret, or depend on such an object or on another state.
 */
export function doubtfulChanges(
  { previousRunState, changes, drift }: Plan,
  root: ModuleNode | undefined,
): (change: ResourceInstanceChange) => boolean {
  const resources = [...previousRunState.resources.values()];
  // Some releases drop the mark of a module's sensitive output, and no state records a dependency on an output.
  const hasLostModule = resources.some(({ module }) => module.reduce(childOf, root) === undefined);
  if (root === undefined || hasLostModule || callsSensitiveOutput(root)) return () => true;
  const byBlock = Map.groupBy(resources, blockOf);
  const holders = new Set(
    [...changes, ...drift]
      .filter(({ change }) => concealedPaths(change.before).length > 0)
      .map(({ previousAddress }) => blockOf(previousAddress)),
  );
  const dependenciesOf = (block: string): readonly string[] =>
    (byBlock.get(block) ?? [])
      .flatMap(({ instances }) => [...instances.values()])
      .flatMap(({ current, deposed }) => [current, ...deposed.values()])
      .flatMap((object) => object?.dependencies ?? []);
  // A plan has no change for a data source, so nothing shows whether it has copied a secret.
  const isDataWithMarks = (block: string): boolean =>
    (byBlock.get(block) ?? []).some(
      ({ resource, instances }) =>
        resource.mode === "data" && [...instances.values()].some(({ current }) => current?.sensitivePaths.length),
    );
  const isSource = (block: string): boolean => holders.has(block) || isStateReader(block) || isDataWithMarks(block);
  const reachesSecret = dependencyTest(dependenciesOf, isSource);
  return ({ previousAddress }) => reachesSecret(blockOf(previousAddress));
}

function blockOf(address: AbsResource): string {
  return formatConfigResource(configResourceOf(address));
}

function childOf(node: ModuleNode | undefined, { name }: { readonly name: string }): ModuleNode | undefined {
  return node?.children.get(name);
}
