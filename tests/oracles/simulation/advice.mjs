// Does what a careful person does about the error of an apply.
import { writeFiles } from "../../support/directories.mjs";
import { advisedRule, possiblyCreated } from "./messages.mjs";
import { ownersIn } from "./owners.mjs";

/** Add the lifecycle rule that the output advises. False if there is none. */
export function addAdvisedRule(world, apply) {
  const rule = advisedRule(apply);
  if (rule !== undefined) writeFiles(world.directory, { "landform.hcl": `${rule}\n` });
  return rule !== undefined;
}

/**
 * Look in the cloud for each object that a killed run may have created, and take the step that the error gives for the finding.
 * Resolves to the results of those commands.
 */
export async function settleCreates(world, apply) {
  const results = [];
  for (const address of possiblyCreated(apply)) results.push(await settleCreate(world, address, apply.output));
  return results;
}

function settleCreate({ cloud, state, landform }, address, output) {
  const stored = state.resources.flatMap(({ instances }) => instances.map(({ attributes }) => attributes));
  const isTracked = (object) => stored.some(({ id, owner }) => id === object.id && owner === object.owner);
  const found = cloud.objects.find((object) => object.owner === ownersIn(address)[0] && !isTracked(object));
  if (found && output.includes(`-adopt '${address}'`)) return landform(["state", "recover", "-adopt", address]);
  if (found && output.includes(`import '${address}' ID`)) return landform(["import", address, found.id]);
  // The state has the old object of a replacement, so the advice is to delete the new one by hand.
  if (found) cloud.delete(found.kind, found);
  return landform(["state", "recover", "-discard", address]);
}
