import { formatAbsResourceInstance } from "@landform/addrs";
import { DiagnosticList } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { noFacts } from "../../graph/resource-facts.js";
import { managerOf } from "../../resource/manager-of.js";
import { storedForm } from "../../resource/stored-form.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { instanceBlock } from "../../walk/instance-block.js";
import { resourceBlockFor } from "../../walk/resource-block-for.js";
import { readAgain } from "../common/read-again.js";

/**
 * Refresh an object just before it is destroyed, because earlier changes of this apply may have altered it. If the read
 * fails, the state keeps the stored values.
 */
export async function refreshOldObject({ address, provider }: ResourceInstanceChange, run: ApplyRun): Promise<void> {
  const ignored = new DiagnosticList();
  const stored = run.working.getObject(address);
  const shared = resourceBlockFor(address.resource, provider, run, noFacts, ignored);
  const key = run.working.getInstance(address)?.providerKey;
  const block =
    shared && instanceBlock(shared, address, run, { kind: "recorded", key, deposedKey: undefined }, ignored);
  if (stored === undefined || block === undefined || run.isStopping()) return;
  const instance = { block, address, name: formatAbsResourceInstance(address) };
  const read = await block.limiter.run(() => readAgain(instance, stored, ignored));
  const object = read?.object && storedForm(instance, read.object, ignored);
  if (object !== undefined) run.record({ kind: "object", in: "working", address, object, ...managerOf(block) });
}
