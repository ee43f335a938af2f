// The code snippets and commands that errors suggest in a stage, which is an on-demand copy of an environment, such as
// one for a pull request. No suggestion may change a permanent environment.
import { formatAbsResourceInstance } from "@landform/addrs";
import { commandOf, shellWord, withTarget } from "@landform/dialect";
import type { ResourceInstanceChange } from "@landform/plan";
import type { OperationContext, Stage } from "../../operation.js";

interface Condition {
  /**
   * An HCL expression for the root module that is true only in a stage (an on-demand environment). It is safe to put
   * `!` in front of it.
   */
  readonly condition: string;
  /** Paragraphs for the error message that tell the user what to declare before `condition` works. */
  readonly setup: readonly string[];
}

export function conditionFor({ workspacePrefixes, label }: Stage): Condition {
  const tests = workspacePrefixes.map((prefix) => `startswith(terraform.workspace, "${prefix}")`);
  if (tests.length > 0) return { condition: tests.length > 1 ? `(${tests.join(" || ")})` : tests.join(""), setup: [] };
  const setup = [
    "Declare that variable in the root module:",
    '  variable "is_stage" { default = false }',
    "Set it at the end of landform.roots.hcl:",
    `  root "${label}" { variables = { is_stage = true } }`,
  ];
  return { condition: "var.is_stage", setup };
}

export function ownObjectAdvice(block: string, { name, workspace, workspacePrefixes }: Stage): string {
  const value = workspacePrefixes.length > 0 ? `terraform.workspace == "${workspace}"` : "true";
  return `If the object belongs to ${name} alone, as after an interrupted apply, add this to the root's landform.hcl until it is imported:\n\n  lifecycle "${block}" { allow_shared_destroy = ${value} }`;
}

/**
 * The `state rm` command that removes the objects of `changes` from the stage's state. The command always names the
 * stage, because if the user ran it without this run's `TF_WORKSPACE`, it could edit the state of a permanent
 * environment.
 */
export function forgetCommand(
  changes: readonly ResourceInstanceChange[],
  { name }: Stage,
  { dialect }: OperationContext,
): string {
  const target = { ...dialect.target, root: dialect.target?.root ?? `@${name}` };
  const addresses = new Set(
    changes.map(({ previousAddress }) => shellWord(formatAbsResourceInstance(previousAddress))),
  );
  return `${commandOf(withTarget(dialect, target))} state rm ${[...addresses].join(" ")}`;
}
