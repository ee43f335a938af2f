import {
  asString,
  convert,
  isConversionError,
  objectValue,
  string,
  stringValue,
  withoutMarksDeep,
} from "@landform/cty";
import { addToGroup, type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import {
  type Attribute,
  type Block,
  type BodySchema,
  contentOf,
  type Expression,
  evaluate,
  formatTraversal,
  type Scope,
  sourceLookup,
  staticList,
  traversalOf,
} from "@landform/hcl";
import type { Deployment } from "@landform/project";
import { rootError } from "../../root.js";
import { markedValue, textOf } from "../literal-values.js";
import type { DeploymentFiles } from "./deployment-files.js";
import { withoutSecretValues } from "./secret-inputs.js";

/** What a `deployment_group` block sets for each of its deployments. */
export type GroupSettings = Pick<Deployment, "checks" | "manualStart" | "failureTolerance">;

export const groupSchema: BodySchema = {
  attributes: [{ name: "auto_approve_checks" }, { name: "eager_plan" }, { name: "failure_tolerance" }],
  blocks: [],
};
export const ruleSchema: BodySchema = { attributes: [], blocks: [{ type: "check", labels: [] }] };
export const checkSchema: BodySchema = {
  attributes: [{ name: "condition", required: true }, { name: "reason" }],
  blocks: [],
};

/** `references` has the `deployment_group` argument of each deployment. Both maps are by the deployments' names. */
export function decodeGroups(
  references: ReadonlyMap<string, Attribute | undefined>,
  files: DeploymentFiles,
  scope: Scope,
  diags: DiagnosticSink,
): ReadonlyMap<string, GroupSettings> {
  const membersByGroup = new Map<Block, string[]>();
  for (const [name, reference] of references) {
    const [group, ...others] = blocksNamedBy(reference, "deployment_group", files, diags);
    if (group !== undefined) addToGroup(membersByGroup, group, name);
    const detail = "A deployment can be in only one group. Remove the others.";
    if (others.length > 0) diags.add(rootError("Invalid reference to a deployment_group", detail, reference?.range));
  }
  const checkScope = withDeployments(scope, [...references.keys()]);
  const settings = new Map<string, GroupSettings>();
  for (const [{ type, labels, body }, members] of membersByGroup) {
    const { attributes } = contentOf(body, groupSchema, diags);
    const manualStart = decodeManualStart(attributes.get("eager_plan"), scope, diags);
    const limit = decodeTolerance(attributes.get("failure_tolerance"), scope, diags);
    const own = {
      checks: decodeChecks(attributes.get("auto_approve_checks"), files, checkScope, diags),
      ...(manualStart && { manualStart }),
      ...(limit !== undefined && { failureTolerance: { group: `${type}.${labels[0]}`, limit, members } }),
    };
    for (const name of members) settings.set(name, own);
  }
  return settings;
}

/** `deployment.NAME` equals `context.plan.deployment` in a plan of that deployment. */
function withDeployments(scope: Scope, names: readonly string[]): Scope {
  const values = new Map(names.map((name) => [name, objectValue({ deployment_name: stringValue(name) })]));
  return { ...scope, variables: new Map([...(scope.variables ?? []), ["deployment", objectValue(values)]]) };
}

function decodeManualStart(
  argument: Attribute | undefined,
  scope: Scope,
  diags: DiagnosticSink,
): Deployment["manualStart"] {
  const text = textUnlessNull(argument, scope, diags) ?? "on";
  const detail = '"eager_plan" must be "on" or "off".';
  if (text !== "on" && text !== "off") diags.add(rootError(invalidValue, detail, argument?.expression.range));
  return text === "off" ? argument?.range : undefined;
}

function decodeTolerance(argument: Attribute | undefined, scope: Scope, diags: DiagnosticSink): number | undefined {
  if (argument === undefined) return undefined;
  const given = markedValue(argument, scope, diags);
  if (given === undefined || given.kind === "null") return undefined;
  const text = convert(withoutMarksDeep(given).value, string);
  if (!isConversionError(text) && /^\d+$/.test(asString(text))) return Number(asString(text));
  const detail = '"failure_tolerance" must be a whole number that is 0 or more, or null for no limit.';
  diags.add(rootError(invalidValue, detail, argument.expression.range));
  return undefined;
}

const invalidValue = "Invalid value in a deployment file";

function textUnlessNull(argument: Attribute | undefined, scope: Scope, diags: DiagnosticSink): string | undefined {
  const value = argument && markedValue(argument, scope, diags);
  return value?.kind === "known" ? textOf(argument, scope, diags) : undefined;
}

function decodeChecks(
  listed: Attribute | undefined,
  files: DeploymentFiles,
  scope: Scope,
  diags: DiagnosticSink,
): Deployment["checks"] {
  const lookup = sourceLookup(files.sources);
  const conceal = (error: Diagnostic): Diagnostic => withoutSecretValues(error, lookup);
  return blocksNamedBy(listed, "deployment_auto_approve", files, diags).flatMap(({ type, labels: [label], body }) =>
    contentOf(body, ruleSchema, diags).blocks.flatMap((check) => {
      const { attributes } = contentOf(check.body, checkSchema, diags);
      const condition = attributes.get("condition")?.expression;
      const reason = attributes.get("reason")?.expression;
      return condition ? { rule: `${type}.${label}`, condition, reason, scope, conceal } : [];
    }),
  );
}

/** The blocks that an argument names, with one reference or a list of them. Anything else is an error, so no check is lost. */
function blocksNamedBy(
  argument: Attribute | undefined,
  type: string,
  { blocks }: DeploymentFiles,
  diags: DiagnosticSink,
): readonly Block[] {
  if (argument === undefined) return [];
  const { expression } = argument;
  return (staticList(expression) ?? [expression]).flatMap((item) => {
    const block = blocks.get(addressIn(item) ?? "");
    if (block?.type === type) return block;
    const detail = `"${argument.name}" must refer to a declared block directly, as in ${type}.NAME.`;
    diags.add(rootError(`Invalid reference to a ${type}`, detail, item.range));
    return [];
  });
}

/** A reference may be written in quotes. */
function addressIn(expression: Expression): string | undefined {
  const traversal = traversalOf(expression);
  if (traversal !== undefined) return formatTraversal(traversal);
  const value = evaluate(expression, undefined, new DiagnosticList());
  return value.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
}
