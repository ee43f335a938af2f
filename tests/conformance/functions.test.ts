import {
  asNumber,
  type CtyFunction,
  containsMarked,
  formatNumber,
  functionError,
  isInfinite,
  objectValue,
  stringValue,
  typeToJsonText,
  type Value,
  withMark,
  withoutMarksDeep,
  withStoredStrings,
} from "@landform/cty";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Dialect, evaluate, parseExpression, type Scope } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import { nodeCrypto, nodeFiles } from "@landform/lang/node";
import { afterAll, beforeAll, describe, expect } from "vitest";
import { defineFunctions } from "../../packages/providers/terraform/src/functions.js";
import { dialects, isDialectName } from "./dialects.js";
import { type ExactJson, type ExactObject, isExactNumber, plainJson } from "./exact-json.js";
import { type ExpectedFailures, itMeets } from "./expected-failures.js";
import { ExplanationSnapshot } from "./explanation-snapshot.js";
import { inFolder, validate } from "./project-steps.js";
import { headingsOf, readVectors, vectorsDirectory } from "./recordings.js";
import { dumpUnmarked } from "./value-dump.js";

/** By dialect and expression. */
const failures: ExpectedFailures = {};

/** Expressions stand where they stood when the programs answered: line 2, column 12 of main.tf. */
const start = { line: 2, column: 12, byte: 20 };

function scopeFor(dialect: Dialect): Scope {
  const functions = functionTable({
    dialect,
    baseDirectory: ".",
    files: nodeFiles,
    crypto: nodeCrypto,
    planTimestamp: Date.now(),
  });
  return { dialect, functions, variables: new Map([...names, ["local", locals()]]) };
}

const names: ReadonlyMap<string, Value> = new Map([
  ["path", objectValue({ module: stringValue(".") })],
  ["terraform", objectValue({ workspace: stringValue("default") })],
]);

/** What `locals.tf` beside the vectors declares. */
function locals(): Value {
  const text = (source: string) => stringValue(source);
  return objectValue({
    tpl_hello: text("Hello ${name}!"),
    tpl_wrap: text("${v}"),
    tpl_for: text("%{ for x in xs ~}\n- ${x}\n%{ endfor ~}"),
    tpl_bad: text("a ${"),
    tpl_fn: text("${upper(name)}"),
    tpl_rec: text('${templatestring("x", {})}'),
    tpl_map: objectValue({ a: text("m-${name}") }),
    tpl_num: { kind: "known", type: { kind: "number" }, raw: 5, marks: new Set(), inner: 0 },
    tpl_sens: withMark(text("s-${name}"), "sensitive"),
    tpl_null: { kind: "null", type: { kind: "dynamic" }, marks: new Set() },
  });
}

const explanations = new ExplanationSnapshot();

describe("functions vectors", () => {
  const home = process.cwd();
  beforeAll(() => process.chdir(vectorsDirectory));
  afterAll(() => process.chdir(home));
  const scopes = { terraform: scopeFor("terraform"), tofu: scopeFor("tofu") };
  for (const testCase of readVectors("functions")) {
    for (const dialect of dialectsOf(testCase)) {
      itMeets(`${dialect}: ${testCase.expression}`, failures, () => {
        if (String(testCase.function).startsWith("provider::")) return checkWithProvider(testCase, dialect);
        return misnamesLocals(testCase) ? checkInModule(testCase, dialect) : check(testCase, scopes[dialect]);
      });
    }
  }
  explanations.itMatches("functions");
});

function dialectsOf({ dialects }: ExactObject) {
  const all = plainJson(dialects ?? null);
  return Array.isArray(all) ? all.filter(isDialectName) : [];
}

/** Whether names are declared only a module can tell. */
function misnamesLocals({ error }: ExactObject): boolean {
  return error !== undefined && /undeclared local|Invalid reference/.test(String(error));
}

async function checkInModule(testCase: ExactObject, dialect: Dialect): Promise<void> {
  const text = `locals {\n  e00000 = ${testCase.expression}\n}\n`;
  const { diagnostics } = await inFolder({ "main.tf": text }, () => validate(dialects[dialect]));
  expectError(
    diagnostics.filter(({ subject }) => subject?.filename === "main.tf"),
    testCase,
  );
}

/** A provider answers asynchronously, so a first evaluation collects the arguments, and a second gets the answer. */
async function checkWithProvider(testCase: ExactObject, dialect: Dialect): Promise<void> {
  const { signature, call } =
    defineFunctions(dialects[dialect]).find(({ name }) => testCase.function === `provider::terraform::${name}`) ??
    expect.unreachable();
  const scope = scopeFor(dialect);
  const answering = (answer: CtyFunction["call"]): Scope => {
    const fn: CtyFunction = { ...signature, returnType: () => signature.returnType, call: answer };
    const get = (name: string) => (name === testCase.function ? fn : scope.functions?.get(name));
    return { ...scope, functions: { get, names: () => [] } };
  };
  let given: readonly Value[] = [];
  const collecting = answering((args) => {
    given = args;
    return functionError("no answer yet");
  });
  evaluate(parseExpression(String(testCase.expression), "main.tf").value, collecting, new DiagnosticList());
  const { result, error } = await call({ name: String(testCase.function), args: given });
  check(
    testCase,
    answering(() => result ?? functionError(error?.message ?? "")),
  );
}

function check(testCase: ExactObject, scope: Scope): void {
  const diags = new DiagnosticList();
  const { value: expression, diagnostics } = parseExpression(String(testCase.expression), "main.tf", start);
  diags.addAll(diagnostics);
  const value = evaluate(expression, scope, diags);
  if (testCase.error !== undefined) expectError(diags.items, testCase);
  else {
    expect(diags.items.map(describeDiagnostic)).toEqual([]);
    if (testCase.console !== undefined) expect(consoleText(value)).toEqual(testCase.console);
    else expectValue(value, testCase);
  }
}

function expectError(diagnostics: readonly Diagnostic[], testCase: ExactObject): void {
  explanations.add(testCase.expression, diagnostics);
  // Where the reference crashed, any error will do.
  if (testCase.crash === true) {
    expect(diagnostics).not.toEqual([]);
    return;
  }
  const places = diagnostics.map(placeOf);
  expect({ error: headingsOf(diagnostics), at: places }).toEqual({
    error: testCase.error,
    at: plainJson(testCase.at),
  });
}

/** Empty ranges were shown as one byte. */
function placeOf({ subject }: Diagnostic): readonly number[] {
  const from = (subject?.start.byte ?? 0) - start.byte;
  return [from, Math.max((subject?.end.byte ?? 0) - start.byte, from + 1)];
}

function describeDiagnostic({ summary, detail }: Diagnostic): string {
  return `Error: ${summary}\n\n${detail}`;
}

function expectValue(value: Value, testCase: ExactObject): void {
  // The answers were read back through JSON: unknown is null there, and the sign of zero is lost.
  // The recorded value is JSON, which has U+FFFD for a byte that is not UTF-8.
  const stored = withStoredStrings(withoutMarksDeep(value).value);
  const dump = value.kind === "unknown" ? null : withoutNegativeZero(dumpUnmarked(stored));
  expect({
    type: JSON.parse(typeToJsonText(value.type)),
    value: dump,
    sensitive: containsMarked(value),
  }).toEqual({ type: plainJson(testCase.type), value: testCase.value, sensitive: testCase.sensitive === true });
}

function withoutNegativeZero(dump: ExactJson): ExactJson {
  return isExactNumber(dump) && dump.$number === "-0" ? { $number: "0" } : dump;
}

function consoleText(value: Value): string {
  return value.kind === "known" && value.type.kind === "number" && isInfinite(asNumber(value))
    ? formatNumber(asNumber(value))
    : "not an infinity";
}
