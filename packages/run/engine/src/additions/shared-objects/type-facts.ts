// The exceptions that no schema shows.
import type { Fields } from "../common/fields.js";

/** Types such as `aws_default_vpc` take over an object that they do not create. The other two have no object. */
export function isMeantToBeShared(type: string): boolean {
  return type.includes("_default_") || type === "aws_acm_certificate_validation" || type === "azapi_resource_action";
}

/**
 * Whether different objects commonly have one identity, so that a warning would be noise. An event rule's lacks the bus,
 * and Google's provider gives an entry without a name the identity of its parent. No refusal depends on this.
 */
export function mayHaveIncompleteIdentity(type: string, identity: Fields | undefined): boolean {
  return type === "aws_cloudwatch_event_rule" || (type.startsWith("google_") && identity?.has("name") !== true);
}

/** Whether the provider leaves the object in place when it is destroyed, always or because an argument says so. */
export function survivesDestruction(type: string, attributes: Fields): boolean {
  if (neverDeleted.test(type) || attributes.get("deletion_policy") === "ABANDON") return true;
  if (deletingSwitches.some((name) => attributes.has(name) && attributes.get(name) !== "true")) return true;
  return keepingSwitches.some((name) => attributes.get(name) === "true");
}

const neverDeleted = /^aws_(?:\w+_exclusive|s3_bucket_acl|securityhub_standards_control\w*)$/;
const deletingSwitches = ["disable_on_destroy", "delete_on_destroy"];
const keepingSwitches = ["skip_destroy", "skip_delete", "skip_deletion", "retain_on_delete", "keep_on_destroy"];
