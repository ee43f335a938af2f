import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { argumentOf, blocksOf } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { type Path, plainKey } from "@landform/cty";
import { isValidIdentifier, quoteText } from "@landform/hcl";
import type { ResourceInstanceChange } from "@landform/plan";
import { hideKeys } from "@landform/project";
import type { OtherEnvironments } from "../proof/other-environments.js";
import { directoryOf } from "../proof/planned.js";
import type { DriftedRoot, DriftedValue } from "./drifted-root.js";
import type { IgnoreRule } from "./result.js";
import type { PlanTracer } from "./trace/plan-tracer.js";
import { isComputedDynamicAttribute } from "./values/mirrors.js";

/**
 * The `ignore_changes` rule for a value: for the resource's block if the user can edit that, and otherwise for
 * `landform.hcl`.
 */
export async function ignoreRule(
  root: DriftedRoot,
  { change, outside }: DriftedValue,
  tracer: PlanTracer,
  environments: OtherEnvironments<DriftedRoot>,
): Promise<IgnoreRule | undefined> {
  const [attribute = ""] = outside.path.map(plainKey);
  const schema = root.schemas.blockOf(change.provider.provider, change.address.resource);
  // The provider computes such an attribute from its argument in every plan, so no rule can ignore it.
  if (isComputedDynamicAttribute(schema?.attributes.get(String(attribute)))) return undefined;
  const nameOf = ({ address }: ResourceInstanceChange): string =>
    hideKeys(formatAbsResourceInstance(address), root.first.project);
  const entry = ignoredPath(outside.path);
  const own = editableBlockOf(change, tracer);
  if (own === undefined) {
    const rule = `lifecycle "${quoteText(nameOf(change))}" { ignore_changes = [${entry}] }`;
    return { rule, entry, file: path.join(directoryOf(root.first), "landform.hcl") };
  }
  const { block, file } = own;
  const objects = plannedInstancesOf(block, root, tracer).map(nameOf);
  const shared = [...(await environments.sharing(file, root)), ...objects.filter((name) => name !== nameOf(change))];
  return { ...ignoreChangesInsertion(block, entry, tracer), entry, file, ...(shared.length > 0 && { shared }) };
}

/** Whether the rule that ignores one of these values of a root ignores the other too. */
export function isIgnoredBySameRule(a: DriftedValue, b: DriftedValue, tracer: PlanTracer): boolean {
  const block = editableBlockOf(a.change, tracer)?.block;
  const isSameBlock = block !== undefined && block === tracer.blockOf(b.change);
  return isSameBlock && ignoredPath(a.outside.path) === ignoredPath(b.outside.path);
}

/** The block of an object and its file, if a rule can be added there. */
function editableBlockOf(change: ResourceInstanceChange, tracer: PlanTracer) {
  const block = tracer.blockOf(change);
  const ownership = block && tracer.code.ownership(block.range.filename);
  if (!block || !ownership || "reason" in ownership || ownership.file.endsWith(".json")) return undefined;
  return { block, file: ownership.file };
}

/**
 * The text to add, and its line. A resource can have only one `lifecycle` block and one list, so existing ones are
 * extended.
 */
function ignoreChangesInsertion(
  { type, name, range }: ResourceConfig,
  entry: string,
  { code }: PlanTracer,
): Pick<IgnoreRule, "rule" | "into" | "line"> {
  const written = blocksOf(code.parsed(range.filename)?.body, "resource", 2).find(
    ({ labels }) => labels[0] === type && labels[1] === name,
  );
  const [lifecycle] = blocksOf(written?.body, "lifecycle", 0);
  const list = argumentOf(lifecycle?.body, "ignore_changes");
  if (list) return { rule: entry, into: "ignore_changes", line: list.range.start.line };
  const setting = `ignore_changes = [${entry}]`;
  if (lifecycle) return { rule: setting, into: "lifecycle", line: lifecycle.headerRange.start.line };
  return { rule: `lifecycle { ${setting} }`, line: range.start.line };
}

/** The instances of a block, in all calls of its module. */
function plannedInstancesOf(
  block: ResourceConfig,
  root: DriftedRoot,
  tracer: PlanTracer,
): readonly ResourceInstanceChange[] {
  const fileOf = (own: ResourceConfig | undefined) => own && tracer.code.originalPath(own.range.filename);
  return root.current.plan.changes.filter((each) => {
    const { mode, type, name } = each.address.resource;
    const isSameBlock = mode === "managed" && type === block.type && name === block.name;
    return isSameBlock && each.change.action !== "delete" && fileOf(tracer.blockOf(each)) === fileOf(block);
  });
}

function ignoredPath(steps: Path): string {
  const texts = steps.map((step) => {
    const key = plainKey(step) ?? "";
    if (typeof key === "number") return `[${key}]`;
    return step.kind === "attribute" && isValidIdentifier(key) ? `.${key}` : `["${quoteText(key)}"]`;
  });
  return texts.join("").slice(1);
}
