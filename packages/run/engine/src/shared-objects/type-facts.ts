// The exceptions that no schema shows.
import type { Fields } from "./fields.js";

/** Types such as `aws_default_vpc` take over an object that they do not create. The other two have no object. */
export function isMeantToBeShared(type: string): boolean {
  return type.includes("_default_") || type === "aws_acm_certificate_validation" || type === "azapi_resource_action";
}

/** The identity of this type lacks the event bus, so different rules can have the same. */
export function hasIncompleteIdentity(type: string): boolean {
  return type === "aws_cloudwatch_event_rule";
}

/** Whether the provider leaves the object in place when it is destroyed, always or because an argument says so. */
export function survivesDestruction(type: string, attributes: Fields): boolean {
  if (neverDeleted.test(type) || attributes.get("deletion_policy") === "ABANDON") return true;
  return keepingSwitches.some((name) => attributes.get(name) === "true");
}

const neverDeleted = /^aws_(?:\w+_exclusive|s3_bucket_acl|securityhub_standards_control\w*)$/;
const keepingSwitches = ["skip_destroy", "skip_delete", "skip_deletion", "retain_on_delete", "keep_on_destroy"];
