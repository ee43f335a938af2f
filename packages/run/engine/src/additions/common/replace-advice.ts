// Builds the `apply -replace` command that errors suggest for objects which an update could not change.

import { formatConfigResource } from "@landform/addrs";
import { attributeStep } from "@landform/cty";
import { commandFor, shellWord } from "@landform/dialect";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { blockNameOf, blocksIn, ChangedBlocks } from "./changed-blocks.js";
import { unmarked } from "./object-names.js";

type Change = ResourceInstanceChange;

export function replaceCommand(addresses: readonly string[], { context }: ApplyRun): string {
  const options = addresses.map((address) => `-replace=${shellWord(address)}`).join(" ");
  return `${commandFor(context.dialect.target)} apply ${options}`;
}

/**
 * The indented `apply -replace` command for `changes`. With `create_before_destroy` the new object needs a new name, so
 * the command also replaces the random values that the object reads, such as a `random_id` suffix.
 */
export function replaceWithSuffixes(
  changes: readonly Change[],
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): string {
  const { plan, context, schemas, facts, working } = run;
  const { config, dialect } = context;
  const blocks = new ChangedBlocks(plan.changes, vertices, { config, dialect, schemas, facts });
  const createdFirst = changes.filter(({ address }) => working.getObject(address)?.createBeforeDestroy === true);
  const suffixes = createdFirst.flatMap((change) => objectsReadBy(change, blocks, run)).filter(hasKeepers);
  const command = `  ${replaceCommand([...new Set([...changes, ...suffixes].map(formatObject))], run)}`;
  if (suffixes.length === 0) return command;
  return `${command}\n\nThis command also replaces the random values that the object uses, so that the new object does not get the name of the old one. Check the plan for other objects that use them.`;
}

/**
 * The resource instances that `change` probably reads. From each block that it refers to, that is the instance with the
 * same keys, or else the block's only instance.
 */
function objectsReadBy(change: Change, blocks: ChangedBlocks, { plan }: ApplyRun): readonly Change[] {
  return blocksIn(blocks.allSourcesOf(change)).flatMap(({ address }) => {
    const block = formatConfigResource(address);
    const counterpart = blocks.counterpartOf(change, block);
    if (counterpart !== undefined) return [counterpart];
    const instances = plan.changes.filter((each) => blockNameOf(each) === block);
    return instances.length === 1 ? instances : [];
  });
}

/**
 * Whether the object sets `keepers`. A random value without `keepers` is meant to stay the same, so it is not suggested
 * for replacement.
 */
function hasKeepers({ change }: Change): boolean {
  const keepers = valueAt(unmarked(change.after), [attributeStep("keepers")]);
  return keepers !== undefined && keepers.kind !== "null";
}
