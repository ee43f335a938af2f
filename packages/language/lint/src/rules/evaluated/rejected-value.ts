import { formatModule } from "@landform/addrs";
import { contentOf, environmentValues, type ModuleValues } from "@landform/analysis";
import type { CheckRule, ModuleCall, ModuleNode, VariableConfig } from "@landform/config";
import { asString, containsMarked, type Value, valuesEqual, withoutMarksDeep } from "@landform/cty";
import { formatRange, type SourceRange } from "@landform/diagnostics";
import { traversalsIn } from "@landform/hcl";
import { relativePath } from "../../baseline/baseline-file.js";
import { extraFileAt, writtenAt } from "../../context/extra-files.js";
import { type Run, runsOf, runWithoutValues, usingWords } from "../../context/runs.js";
import type { Finding, Rule } from "../../rule.js";

export const rejectedValue: Rule = {
  id: "landform_rejected_value",
  summary: "Value fails validation",
  description:
    "A variable file, a unit's inputs or a module call gives a variable a value that its `validation` rejects. Each environment is tried, but not the defaults of the module itself.",
  isDefault: true,
  example: {
    "main.tf": `variable "size" {\n  type = number\n\n  validation {\n    condition     = var.size <= 10\n    error_message = "At most 10 nodes are supported."\n  }\n}\n`,
    "prod.tfvars": "size = 12\n",
  },
  *check(module, context) {
    const reported = new Set<string>();
    const rejected = new Map<string, readonly Value[]>();
    // What fails without any values is not the fault of an environment, so that run comes first.
    for (const run of [runWithoutValues(module), ...runsOf(module, context)]) {
      if (!validates(run.module.root)) continue;
      // A default may be replaced from anywhere, so it is not tried.
      const values = environmentValues(run.module, { ...run.environment, maySetAnyVariable: true });
      for (const [key, finding] of inInputs(values, run)) {
        if (!reported.has(key)) yield finding;
        reported.add(key);
      }
      const places = new Set<string>();
      for (const { rule, value, finding } of inCalls(values, usingWords(run))) {
        // One wrong value is one mistake, however many calls and environments it reaches. So are the instances of a call.
        const validation = formatRange(rule.range);
        const place = `${validation} ${formatRange(finding.range)}`;
        const earlier = rejected.get(validation) ?? [];
        if (earlier.some((other) => valuesEqual(value, other) !== false)) continue;
        rejected.set(validation, [...earlier, value]);
        if (!places.has(place) && extraFileAt(finding.range.filename, run.environment) === undefined) yield finding;
        places.add(place);
      }
    }
  },
};

/** Each finding comes after a key, which is the same in all environments that get the value from the same place. */
function* inInputs(values: ModuleValues, run: Run): Generator<readonly [string, Finding]> {
  const { environment } = run;
  for (const [variable, rule] of failures(values)) {
    const given = environment.values.get(variable.name)?.at(-1)?.range;
    if (given === undefined) continue;
    const written = writtenAt(given, environment);
    const isSecret = variable.sensitive || variable.ephemeral;
    const what = isSecret ? `the value at ${formatRange(written)}` : "this value";
    // One line of Terragrunt can give each unit another value.
    const where = environment.definedBy === "unit" ? usingWords(run) : "";
    const detail = `var.${variable.name} rejects ${what}${where}. ${messageOf(rule, values)}`;
    // The snippet of the value would show the secret.
    const isAtValidation = isSecret && extraFileAt(rule.range.filename, environment) === undefined;
    const range = isAtValidation ? rule.condition.range : written;
    const about = isAtValidation
      ? `${relativePath(run.module.directory, written.filename)} ${variable.name}`
      : variable.name;
    yield [`${formatRange(written)} ${formatRange(rule.range)}`, { range, detail, about }];
  }
}

interface Rejection {
  readonly rule: CheckRule;
  readonly value: Value;
  readonly finding: Finding;
}

/** A problem further down is reported at `top`, the block of the linted module that leads to it. */
function* inCalls(caller: ModuleValues, using: string, top?: ModuleCall): Generator<Rejection> {
  for (const node of caller.node.children.values()) {
    const { call } = node;
    if (call === undefined || !validates(node)) continue;
    for (const { key, values } of caller.childrenAt(node)) {
      // An instance that may not exist is at fault only for a constant.
      const exists = key !== undefined || !(call.count ?? call.forEach ?? call.enabled);
      for (const [variable, rule] of failures(values)) {
        const argument = contentOf(call.body).attributes.findLast(({ name }) => name === variable.name);
        if (!exists && (argument === undefined || traversalsIn(argument.expression).length > 0)) continue;
        const value = values.variable(variable.name);
        const isShown = top === undefined && !containsMarked(value);
        const range: SourceRange = (isShown ? argument?.expression.range : undefined) ?? (top ?? call).range;
        const address = formatModule(node.path);
        const detail = `var.${variable.name} of ${address} rejects its value${using}. ${messageOf(rule, values)}`;
        yield {
          rule,
          value: withoutMarksDeep(value).value,
          finding: { range, detail, about: `${address}.${variable.name}` },
        };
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
