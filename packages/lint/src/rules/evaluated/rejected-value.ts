import { formatModule } from "@landform/addrs";
import { automaticFiles, contentOf, fileInputs, ModuleValues, type SourceFile, variablesIn } from "@landform/analysis";
import type { CheckRule, ModuleCall, ModuleNode, VariableConfig } from "@landform/config";
import { asString, containsMarked, dynamicUnknown } from "@landform/cty";
import { formatRange } from "@landform/diagnostics";
import { traversalsIn } from "@landform/hcl";
import type { Finding, Rule } from "../../rule.js";

export const rejectedValue: Rule = {
  id: "landform_rejected_value",
  summary: "Value fails validation",
  description:
    "A variable file or a module call gives a variable a value that its `validation` rejects. Each variable file in the directory is tried, so one run checks every environment. The defaults of the module itself are not tried.",
  isDefault: true,
  example: {
    "main.tf": `variable "size" {\n  type = number\n\n  validation {\n    condition     = var.size <= 10\n    error_message = "At most 10 nodes are supported."\n  }\n}\n`,
    "prod.tfvars": "size = 12\n",
  },
  *check(module) {
    const { root, surroundings, variableFiles } = module;
    const automatic = automaticFiles(module);
    const findings = new Map<string, Finding>();
    for (const chosen of [undefined, ...variableFiles.filter((file) => !automatic.includes(file))]) {
      const files = chosen ? [...automatic, chosen] : automatic;
      const given = fileInputs(files);
      // A default may be replaced from anywhere, so it is not tried.
      const values = new ModuleValues(root, surroundings, (name) => given(name) ?? dynamicUnknown);
      const using = chosen ? ` with ${chosen.path.replace(/.*\//, "")}` : "";
      for (const [key, finding] of [...inFiles(values, files), ...inCalls(values, using)])
        if (!findings.has(key)) findings.set(key, finding);
    }
    yield* findings.values();
  },
};

/** A finding, after what makes it the same as another. */
type Keyed = readonly [key: string, finding: Finding];

function* inFiles(values: ModuleValues, files: readonly SourceFile[]): Generator<Keyed> {
  for (const [variable, rule] of failures(values)) {
    const attribute = files.flatMap((file) => variablesIn(file).get(variable.name) ?? []).at(-1);
    if (attribute === undefined) continue;
    const place = formatRange(attribute.nameRange);
    // The snippet would show the secret.
    const isSecret = variable.sensitive || variable.ephemeral;
    const detail = `var.${variable.name} rejects ${isSecret ? `the value at ${place}` : "this value"}. ${messageOf(rule, values)}`;
    yield [
      `${place} ${formatRange(rule.range)}`,
      { range: isSecret ? rule.condition.range : attribute.expression.range, detail },
    ];
  }
}

/** A problem further down is reported at `top`, the block of the linted module that leads to it. */
function* inCalls(caller: ModuleValues, using: string, top?: ModuleCall): Generator<Keyed> {
  for (const node of caller.node.children.values()) {
    const { call } = node;
    if (call === undefined || !validates(node)) continue;
    for (const { key, values } of caller.childrenAt(node)) {
      // An instance that may not exist is at fault only for a constant.
      const exists = key !== undefined || !(call.count ?? call.forEach ?? call.enabled);
      for (const [variable, rule] of failures(values)) {
        const argument = contentOf(call.body).attributes.findLast(({ name }) => name === variable.name);
        if (!exists && (argument === undefined || traversalsIn(argument.expression).length > 0)) continue;
        const isShown = top === undefined && !containsMarked(values.variable(variable.name));
        const range = (isShown ? argument?.expression.range : undefined) ?? (top ?? call).range;
        const detail = `var.${variable.name} of ${formatModule(node.path)} rejects its value${using}. ${messageOf(rule, values)}`;
        // A wrong value that reaches many calls is one mistake.
        yield [formatRange(rule.range), { range, detail }];
      }
      if (exists) yield* inCalls(values, using, top ?? call);
    }
  }
}

function validates({ module, children }: ModuleNode): boolean {
  return (
    [...module.variables.values()].some(({ validations }) => validations.length > 0) ||
    [...children.values()].some(validates)
  );
}

function* failures(values: ModuleValues): Generator<readonly [VariableConfig, CheckRule]> {
  for (const variable of values.node.module.variables.values())
    for (const rule of variable.validations) {
      const result = values.evaluate(rule.condition);
      if (result.kind === "known" && result.raw === false) yield [variable, rule];
    }
}

function messageOf({ errorMessage, range }: CheckRule, values: ModuleValues): string {
  const message = values.evaluate(errorMessage);
  const isShown = message.kind === "known" && message.type.kind === "string" && !containsMarked(message);
  return isShown ? asString(message).trim() : `See the validation at ${formatRange(range)}.`;
}
