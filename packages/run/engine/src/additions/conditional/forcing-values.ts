import { isWhollyKnown, type Path, type Value, valuesEqual } from "@landform/cty";
import type { ResourceInstanceChange } from "@landform/plan";
import { attributeAtPath, type BlockSchema } from "@landform/schema";
import type { ResourceVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import type { ChangedBlocks } from "../common/changed-blocks.js";

/**
 * Whether the plan replaces the object because an argument cannot be updated in place. False for a tainted object,
 * `-replace` and `replace_triggered_by`.
 */
export function isForcedByArguments({ change: { action }, reason }: ResourceInstanceChange): boolean {
  const destroys = action === "delete-then-create" || action === "create-then-delete";
  return destroys && reason === "replace_because_cannot_update";
}

/**
 * Whether the block has provisioners or action triggers. The user may rely on a replacement to run them, so such a
 * replacement is never skipped.
 */
export function hasSideEffects({ config }: ResourceVertex): boolean {
  return config.provisioners.length + (config.lifecycle.actionTriggers?.length ?? 0) > 0;
}

/** Whether this change reads the outputs of another root module during the apply, as `terraform_remote_state` does. */
export function readsOutputs({ address, change }: ResourceInstanceChange): boolean {
  return change.action === "read" && ["terraform_remote_state", "tfe_outputs"].includes(address.resource.type);
}

/** The functions that return a different result in every apply. */
const changingFunctions = ["timestamp", "uuid", "bcrypt"];

/** Whether every value that forces the replacement is unknown, and may turn out to equal the object's current value. */
export function mayStayEqual(planned: ResourceInstanceChange, blocks: ChangedBlocks): boolean {
  const schema = blocks.schemaOf(planned);
  return (
    planned.requiredReplace.every((path) => path.length > 0 && mayBeEqualAt(path, planned, schema)) &&
    !blocks.forcingSourcesOf(planned).some(({ functions }) => changingFunctions.some((name) => functions.has(name)))
  );
}

function mayBeEqualAt(path: Path, { change }: ResourceInstanceChange, schema: BlockSchema): boolean {
  const [old, planned] = [change.before, change.after].map((object) => valueAt(object, path));
  // The path has no planned value if it leads into a collection that is unknown as a whole.
  if (planned === undefined) return isUnknownAbove(path, change.after);
  if (isWhollyKnown(planned)) return false;
  // Compare only attributes. In a nested block, a provider may store an empty value for an argument that it plans as
  // null, which would look like a change.
  const isComparable = old !== undefined && attributeAtPath(schema, path) !== undefined;
  return !isComparable || valuesEqual(old, planned) !== false;
}

function isUnknownAbove(path: Path, object: Value): boolean {
  return path.some((_, length) => valueAt(object, path.slice(0, length))?.kind === "unknown");
}
