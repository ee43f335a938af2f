// One resource instance with a scripted provider, for tests of the engine's functions that need no walk.
import { formatResource } from "@landform/addrs";
import {
  asString,
  attributeStep,
  conceal,
  elementsOf,
  formatPath,
  getAttribute,
  numberFromFloat64,
  numberValue,
  objectValue,
  string,
  stringValue,
  unknownValue,
  type Value,
  valueToJson,
  withMark,
  withoutMarks,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList, noBytes } from "@landform/diagnostics";
import { dialectNamed, languageOf } from "@landform/dialect";
import { evaluate, parseExpression } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import { withoutWriteOnly } from "@landform/schema";
import { attribute, blockOf, objectOf } from "../../packages/language/schema/src/testing.js";
import { DeferralSink } from "../../packages/run/engine/src/resource/deferral/deferral-sink.js";
import { objectWith, provider } from "./journal-notation.js";
import { loadResource, resourceInstance } from "./resource-instance.js";

const usualMembers = {
  id: attribute("computed"),
  name: attribute("optional"),
  zone: attribute("optional"),
  token: attribute("optional writeOnly"),
};

/** An object of the usual schema, from plain data. */
export const object = (data: Record<string, unknown> | null) => objectOf(blockOf(usualMembers), data);

export const bytes = (text: string) => new TextEncoder().encode(text);

/** An object of the state. */
export const stored = (data: object, rest = {}) => objectWith({ attributesJson: JSON.stringify(data), ...rest });

/** Answers of the provider. */
export const fails = { diagnostics: [{ severity: "error", summary: "Refused", detail: "" }] };
export const warns = { diagnostics: [{ severity: "warning", summary: "Careful", detail: "" }] };
export const defers = { deferred: "absent_prereq" };

const names: Record<string, Value> = {
  var: objectValue({
    plain: stringValue("true"),
    unknown: unknownValue(string),
    sensitive: withMark(stringValue("a"), "sensitive"),
    ephemeral: withMark(stringValue("a"), "ephemeral"),
    concealed: conceal(stringValue("a"), "a secret"),
    damaged: stringValue("a\udcfc"),
  }),
  count: objectValue({ index: numberValue(numberFromFloat64(1)) }),
  each: objectValue({ key: stringValue("x") }),
  terraform: objectValue({ workspace: stringValue("default") }),
};

/** Has the variables above, `count.index`, `each.key` and `terraform.workspace`. */
export const scope = {
  resolve: ({ root }) => (root in names ? { value: names[root], stepsTaken: 0 } : undefined),
  parent: { functions: functionTable({ dialect: languageOf(dialectNamed("terraform")), baseDirectory: "." }) },
};

export const expressionOf = (text: string) => parseExpression(text, "main.tf").value;

export function evaluated(text: string): Value {
  const diags = new DiagnosticList();
  const value = evaluate(expressionOf(text), scope, diags);
  if (diags.hasErrors) throw new Error(diags.items[0].detail);
  return value;
}

const withId = (value: Value, id: Value) =>
  objectValue({ ...Object.fromEntries(Array.from(elementsOf(value), ([key, part]) => [asString(key), part])), id });

/** By short name, a provider's method and its usual answer. A change of `zone` replaces the object. */
const methods = (schema) => ({
  upgrade: ["upgradeResourceState", ({ rawState }) => ({ upgradedState: objectOf(schema, JSON.parse(rawState.json)) })],
  refresh: ["readResource", (request) => ({ newState: request.currentState, private: request.private })],
  import: [
    "importResourceState",
    ({ id }) => ({ imported: [{ state: objectOf(schema, { id, name: "a" }), private: noBytes }] }),
  ],
  validate: ["validateResourceConfig", () => ({})],
  validateData: ["validateDataSourceConfig", () => ({})],
  read: ["readDataSource", ({ config }) => ({ state: withId(config, stringValue("read")) })],
  generate: ["generateResourceConfig", () => ({ config: objectOf(schema, {}) })],
  plan: [
    "planResourceChange",
    ({ priorState, proposedNewState: proposed }) => {
      const plannedState =
        proposed.kind === "null"
          ? proposed
          : withId(
              withoutWriteOnly(proposed, schema),
              priorState.kind === "null" ? unknownValue(string) : getAttribute(priorState, "id"),
            );
      return { plannedState, requiresReplace: [[attributeStep("zone")]], plannedPrivate: noBytes };
    },
  ],
});

/**
 * The instance `test_a.a` with `body`, which begins in line 2. The options:
 * - `answers`: by the short name of a method, what replaces parts of its answer. A list has one entry for each call.
 * - `members`: further members of the schema.
 * - `interruptedAt`: the number of the call, from 1, that an interrupt keeps back. Only those that reach a cloud count.
 * - `block`: what replaces parts of the block.
 */
export async function scriptedInstance(body = "", options = {}) {
  const { mode = "resource", dialect: name = "terraform", answers = {}, members = {}, capabilities = {} } = options;
  const dialect = dialectNamed(name);
  const { root, config } = await loadResource(`${mode} "test_a" "a" {\n${body}\n}`, dialect);
  const schema = blockOf({ ...usualMembers, ...members });
  const calls: string[] = [];
  const requests = {};
  const scripted = Object.entries(methods(schema)).map(([short, [method, usual]]) => {
    requests[short] = [];
    const answer = async (request) => {
      const given = Array.isArray(answers[short]) ? answers[short][requests[short].length] : answers[short];
      calls.push(short);
      requests[short].push(request);
      return { diagnostics: [], ...usual(request), ...given };
    };
    return [method, answer];
  });
  let passed = 0;
  const block = {
    identity: { version: 0, attributes: new Map() },
    provider: { address: provider.config, provider: Object.fromEntries(scripted), schemas: { capabilities } },
    dialect,
    root,
    createBeforeDestroy: config.lifecycle.createBeforeDestroy === true,
    gate: { pass: async ({ send }) => (++passed === options.interruptedAt ? undefined : send()) },
    ...(options.allowsDeferral && { deferrals: new DeferralSink() }),
    ...options.block,
  };
  const declared = { name: formatResource(config), config, scope };
  return { ...resourceInstance(declared, { version: 0, block: schema }, block), calls, requests };
}

/** A `lifecycle` block with one condition. */
export const withCondition = (kind: "pre" | "post", condition: string) =>
  `lifecycle {\n${kind}condition {\ncondition = ${condition}\nerror_message = "No."\n}\n}`;

/** Such as `{id=?, name=sensitive(a)}`. Null attributes are left out, unless they have marks. */
export function formatValue(value: Value | undefined): string {
  if (value === undefined) return "nothing";
  const mark = ["sensitive", "concealed", "ephemeral"].filter((each) => value.marks.has(each)).join("+");
  if (mark !== "") return `${mark}(${formatValue(withoutMarks(value).value)})`;
  if (value.kind !== "known") return value.kind === "null" ? "null" : "?";
  if (value.type.kind === "string") return asString(value);
  if (value.type.kind !== "object" && value.type.kind !== "map") return valueToJson(value, value.type);
  const parts = Array.from(elementsOf(value), ([key, part]) => `${asString(key)}=${formatValue(part)}`);
  return `{${parts.filter((part) => !part.endsWith("=null")).join(", ")}}`;
}

const noted = (text: string, ...notes) => [text, ...notes.filter(Boolean)].join("; ");

export function formatChange({ change, reason, requiredReplace, private: data, deposedKey }): string {
  return noted(
    `${change.action} ${formatValue(change.before)} -> ${formatValue(change.after)}`,
    deposedKey && `deposed ${deposedKey}`,
    reason,
    ...requiredReplace.map((path) => `for ${formatPath(path)}`),
    change.beforeIdentity && `identity was ${formatValue(change.beforeIdentity)}`,
    change.afterIdentity && `identity ${formatValue(change.afterIdentity)}`,
    change.importing && `import ${change.importing.id}`,
    data.length > 0 && `private ${new TextDecoder().decode(data)}`,
  );
}

function formatStored(kept): string {
  if (kept === undefined) return "nothing";
  const attributes = Object.entries(JSON.parse(kept.attributesJson)).filter(([, value]) => value !== null);
  return noted(
    `{${attributes.map(([name, value]) => `${name}=${String(value)}`).join(", ")}}`,
    ...kept.sensitivePaths.map((path) => `sensitive ${formatPath(path)}`),
    kept.dependencies.length > 0 && `after ${kept.dependencies.join(" ")}`,
    kept.createBeforeDestroy && "create before destroy",
    kept.skipDestroy && "skip destroy",
  );
}

export function formatEffect(effect): string {
  if (effect.kind === "object") return `${effect.in} ${formatStored(effect.object)}`;
  if (effect.kind === "change") return formatChange(effect.change);
  if (effect.kind === "drift") return `drift ${effect.change.change.action}`;
  if (effect.kind === "check") return `check ${effect.check.result.status}`;
  if (effect.kind !== "deferred") return effect.kind.toString();
  const { address, reason, change } = effect.deferred;
  return `deferred ${address} for ${reason}: ${formatChange(change)}`;
}

/** Such as `error: Refused [test_a.a, line 1]`. */
export function formatDiagnostic({ severity, summary, address, subject }: Diagnostic): string {
  const place = [address, subject && `line ${subject.start.line}`].filter(Boolean).join(", ");
  return `${severity}: ${summary}${place === "" ? "" : ` [${place}]`}`;
}

/** What planning an instance has found, as lines: the effects, the value that others see, and the diagnostics. */
export function formatFindings({ effects, value }, diags: DiagnosticList): string[] {
  const seen = value === undefined ? [] : [`value ${formatValue(value)}`];
  return [...effects.map(formatEffect), ...seen, ...diags.items.map(formatDiagnostic)];
}
