// Facts about particular resource types that matter when two addresses share an object, and that no provider schema
// shows.
import type { Fields } from "../common/fields.js";

/**
 * Whether several resources of this type may share an object by design. Types such as `aws_default_vpc` adopt an object
 * that they do not create. The other two types have no remote object of their own.
 */
export function isMeantToBeShared(type: string): boolean {
  return type.includes("_default_") || type === "aws_acm_certificate_validation" || type === "azapi_resource_action";
}

/**
 * Whether different objects of this type often have the same identity, so that a warning would be noise. An event
 * rule's identity lacks its event bus, and Google's provider gives an object without a name the identity of its parent.
 * This only suppresses warnings, never an error.
 */
export function mayHaveIncompleteIdentity(type: string, identity: Fields | undefined): boolean {
  return type === "aws_cloudwatch_event_rule" || (type.startsWith("google_") && identity?.has("name") !== true);
}

/**
 * Whether destroying the resource leaves the remote object in place, either always for this type or because of an
 * argument such as `skip_destroy`.
 */
export function survivesDestruction(type: string, attributes: Fields): boolean {
  if (neverDeleted.test(type) || attributes.get("deletion_policy") === "ABANDON") return true;
  if (deletingSwitches.some((name) => attributes.has(name) && attributes.get(name) !== "true")) return true;
  return keepingSwitches.some((name) => attributes.get(name) === "true");
}

const neverDeleted = /^aws_(?:\w+_exclusive|s3_bucket_acl|securityhub_standards_control\w*)$/;
const deletingSwitches = ["disable_on_destroy", "delete_on_destroy"];
const keepingSwitches = ["skip_destroy", "skip_delete", "skip_deletion", "retain_on_delete", "keep_on_destroy"];
