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
 * Look in the cloud for each object that a killed run may have created. Import it if it is there, and discard its entry otherwise.
 * Resolves to the results of those commands.
 */
export async function settleCreates(world, apply) {
  const results = [];
  for (const address of possiblyCreated(apply)) {
    const stored = world.state.resources.flatMap(({ instances }) => instances.map(({ attributes }) => attributes));
    const isUntracked = (object) => !stored.some(({ id, owner }) => id === object.id && owner === object.owner);
    const [owner] = ownersIn(address);
    const found = world.cloud.objects.find((object) => object.owner === owner && isUntracked(object));
    results.push(
      await world.landform(found ? ["import", address, found.id] : ["state", "recover", "-discard", address]),
    );
  }
  return results;
}
