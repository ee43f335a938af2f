// Following references hides whole arguments, and an apply knows better. So a record lists what this found in the applied
// code, and views trust it only where it finds more today: there, somebody has marked a secret afterwards.

import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { copiedKeyBlocks, type IsNewlyMarked, type ReceivedSecrets, secretPlacesInCode } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { plainKey } from "@landform/cty";
import { codeEntry, instancesOf, keysEntry } from "@landform/plan/marks";
import type { State } from "@landform/state";

export interface CodePlace {
  readonly block: string;
  /** Undefined in an output. */
  readonly argument: string | undefined;
  /** As a record lists it. */
  readonly entry: string;
}

/** The marks in `state` stand in for the schemas, so that no provider has to start. */
export function codePlaces(
  root: ModuleNode,
  received: ReceivedSecrets | undefined,
  state: State,
): readonly CodePlace[] {
  const marked = new Map<string, Set<string>>();
  for (const { address, current } of instancesOf(state))
    for (const [step] of current?.sensitivePaths ?? [])
      if (step !== undefined)
        marked.getOrInsert(formatConfigResource(configResourceOf(address)), new Set()).add(String(plainKey(step)));
  return secretPlacesInCode(root, received, (block) => [...(marked.get(block) ?? [])]).map(({ block, names }) => ({
    block,
    argument: block.startsWith("output.") ? undefined : names[0],
    entry: codeEntry(block, names),
  }));
}

/** The blocks whose keys may come from a copy. The history hides those keys once their instances are gone. */
export function copiedKeyEntries(root: ModuleNode, state: State): readonly string[] {
  const copies = instancesOf(state).map(({ address, current }) => ({ address, paths: current?.concealed ?? [] }));
  return copiedKeyBlocks(root, copies).map(keysEntry);
}

export function newlyMarked(today: () => readonly CodePlace[], recorded: ReadonlySet<string>): IsNewlyMarked {
  let added: ReadonlyMap<string, readonly CodePlace[]> | undefined;
  return (block, argument) => {
    added ??= Map.groupBy(
      today().filter(({ entry }) => !recorded.has(entry)),
      (place) => place.block,
    );
    return added.get(block)?.some((place) => place.argument === argument) === true;
  };
}
