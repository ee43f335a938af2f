// The errors for a stage that would use an object of its base environment. They show addresses, but never an object's
// name or ID, which may be a secret.
import { formatAbsResourceInstance, moduleOf } from "@landform/addrs";
import { moduleAt } from "@landform/config";
import { attributeStep } from "@landform/cty";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { errorAt } from "../../diagnostics.js";
import { resourceConfig } from "../../evaluate/resource-config.js";
import { writtenAt } from "../../evaluate/written-argument.js";
import type { OperationContext, Stage } from "../../operation.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { conditionFor, forgetCommand } from "./advice.js";
import type { BaseObject } from "./base-objects.js";

/**
 * A change in a stage that would affect `other`, an object of its base environment. It is `named` if the change takes
 * the name of `other`, and `held` if the stage's state already has that same object.
 */
export interface Overlap {
  readonly kind: "named" | "held";
  readonly planned: ResourceInstanceChange;
  readonly other: BaseObject;
}

interface Pair {
  readonly stage: Stage;
  readonly baseName: string;
}

/**
 * One error for each block that takes a name from the base environment. All objects that are in both states share one
 * error, with one `state rm` command.
 */
export function overlapErrors(
  overlaps: readonly Overlap[],
  { stage, baseName }: Pair,
  context: OperationContext,
): readonly Diagnostic[] {
  const groups = Map.groupBy(overlaps, ({ kind, planned }) => (kind === "held" ? kind : blockNameOf(planned)));
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const blocks = new Set(group.map(({ planned }) => blockNameOf(planned)));
    const rules = [...blocks].map((block) => `  lifecycle "${block}" { allow_shared_destroy = true }`);
    const paragraphs = [
      problemOf(first, group, { stage, baseName }, context),
      namingAdvice(first, stage, context),
      `If you know that ${baseName} would lose nothing, as with credentials for another account, add this to landform.hcl:`,
      rules.join("\n"),
    ];
    return errorAt(rangeOfName(first, context), "Stage uses an object of another environment", paragraphs.join("\n\n"));
  });
}

function problemOf(
  { kind, planned, other }: Overlap,
  group: readonly Overlap[],
  { stage, baseName }: Pair,
  context: OperationContext,
): string {
  const own = `${formatAbsResourceInstance(planned.address)} of the stage ${stage.name}`;
  const theirs = `${formatAbsResourceInstance(other.address)} of ${baseName}`;
  const rest = group.length > 1 ? ` The same holds for ${group.length - 1} more.` : "";
  if (kind === "named")
    return `${own} has the same name as ${theirs}. The stage could take that object over, and delete it later.${rest}`;
  const command = forgetCommand(
    group.map((each) => each.planned),
    stage,
    context,
  );
  return `This plan would change or destroy ${own}, which is the same object as ${theirs}.${rest} To leave it to ${baseName}, run this command and plan again:\n\n  ${command}`;
}

function namingAdvice({ planned, other }: Overlap, stage: Stage, { config }: OperationContext): string {
  const omit = "leave the block out of stages with count";
  if (other.naming === undefined) return `This object has no name to change, so ${omit}.`;
  const [outermost] = planned.address.module;
  const call = outermost && config.children.get(outermost.name)?.call;
  const through = call ? `, through module "${call.name}" (${call.range.filename} line ${call.range.start.line})` : "";
  const { workspacePrefixes, label } = stage;
  const inCode = workspacePrefixes.length > 0 ? `add terraform.workspace if ${conditionFor(stage).condition}, or ` : "";
  return `Put the stage's name in "${other.naming.name}"${through}. Do so only in stages, since another name would replace the object in each environment: ${inCode}set a variable to each.key in a block root "${label}" at the end of landform.roots.hcl. To share the object instead, ${omit}.`;
}

function rangeOfName({ planned: { address }, other }: Overlap, { config }: OperationContext): SourceRange | undefined {
  const node = moduleAt(config, moduleOf(address.module));
  const block = node && resourceConfig(node.module, address.resource);
  const path = other.naming?.name.split(".").map((name) => attributeStep(name)) ?? [];
  return block && (writtenAt(block.body, path)?.range ?? block.range);
}
