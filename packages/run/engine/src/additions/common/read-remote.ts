import { formatAbsResourceInstance } from "@landform/addrs";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { DoubtedObject } from "@landform/plan";
import type { DecodedObject } from "@landform/state";
import { noFacts } from "../../graph/resource-facts.js";
import type { Effect } from "../../resource/findings.js";
import { managerOf } from "../../resource/manager-of.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { instanceBlock } from "../../walk/instance-block.js";
import { resourceBlockFor } from "../../walk/resource-block-for.js";
import { readAgain } from "./read-again.js";

/**
 * The result of reading an object. If it is gone, the caller can record the effect `removal` to remove it from the
 * state.
 */
type RemoteObject =
  { readonly kind: "exists"; readonly object: DecodedObject } | { readonly kind: "gone"; readonly removal: Effect };

/**
 * Read an object of the state from its provider, without changing the state. Returns undefined after an error, or if
 * the provider's settings are unknown.
 */
export async function readRemote(
  { address, deposedKey }: DoubtedObject,
  run: ApplyRun,
  diags: DiagnosticSink,
): Promise<RemoteObject | undefined> {
  const stored = run.working.getObject(address, deposedKey);
  const provider = run.working.getResource(address)?.provider;
  if (stored === undefined || provider === undefined) return undefined;
  const shared = resourceBlockFor(address.resource, provider, run, noFacts, diags);
  if (shared === undefined || shared.provider.hasUnknownSettings === true) return undefined;
  const management = { kind: "recorded", key: run.working.getInstance(address)?.providerKey, deposedKey } as const;
  const block = instanceBlock(shared, address, run, management, diags);
  if (block === undefined) return undefined;
  const instance = { block, address, name: formatAbsResourceInstance(address) };
  const read = await block.limiter.run(async () => (run.isStopping() ? undefined : readAgain(instance, stored, diags)));
  if (read === undefined) return undefined;
  if (read.object !== undefined) return { kind: "exists", object: read.object };
  const key = deposedKey === undefined ? {} : { deposedKey };
  return {
    kind: "gone",
    removal: { kind: "object", in: "working", address, object: undefined, ...key, ...managerOf(block) },
  };
}
