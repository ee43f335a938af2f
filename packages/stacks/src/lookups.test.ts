import { expect, it } from "vitest";
import { mayLookUp } from "./lookups.js";

it.each([
  ["aws_ssm_parameter", "aws_ssm_parameter", true],
  ["aws_ssm_parameters_by_path", "aws_ssm_parameter", true],
  ["aws_subnets", "aws_subnet", true],
  ["aws_ecr_repositories", "aws_ecr_repository", true],
  ["aws_security_groups", "aws_security_group_rule", true],
  ["aws_iam_policy_document", "aws_iam_policy", false],
  ["aws_vpc", "aws_subnet", false],
  ["terraform_remote_state", "terraform_data", false],
])("data %s may look up %s: %s", (dataType, resourceType, expected) => {
  expect(mayLookUp(dataType, resourceType)).toBe(expected);
});
