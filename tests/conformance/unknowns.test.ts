import { isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, parseExpression } from "@landform/hcl";
import { describe, expect } from "vitest";
import { type ExactJson, type ExactObject, isExactObject, plainJson } from "./exact-json.js";
import { type ExpectedFailures, itMeets } from "./expected-failures.js";
import { ExplanationSnapshot } from "./explanation-snapshot.js";
import { readVectors, recordOf } from "./recordings.js";
import { stdlibFunctions } from "./stdlib-functions.js";
import { dumpMarks, dumpType, dumpUnmarked, typeOfDump, valueOfDump } from "./value-dump.js";

/** By group and expression. */
const failures: ExpectedFailures = {};

const explanations = new ExplanationSnapshot();

describe("unknowns vectors", () => {
  for (const testCase of readVectors("unknowns")) {
    itMeets(`${testCase.group}: ${testCase.expression}`, failures, () => {
      const diags = new DiagnosticList();
      const { value: expression, diagnostics } = parseExpression(String(testCase.expression), "expr");
      diags.addAll(diagnostics);
      const value = evaluate(expression, { variables: variablesOf(testCase.vars), functions: stdlibFunctions }, diags);
      explanations.add(testCase.expression, diags.items);
      expect(diags.items.map(recordOf)).toEqual(plainJson(testCase.diagnostics ?? []));
      if (testCase.diagnostics === undefined) expectValue(value, testCase);
    });
  }
  explanations.itMatches("unknowns");
});

function variablesOf(vars: ExactJson | undefined): ReadonlyMap<string, Value> {
  const variables = new Map<string, Value>();
  for (const [name, each] of Object.entries(isExactObject(vars) ? vars : {})) {
    if (!isExactObject(each)) continue;
    variables.set(name, valueOfDump(each.value ?? null, typeOfDump(each.type ?? null)));
  }
  return variables;
}

function expectValue(value: Value, testCase: ExactObject): void {
  expect(dumpType(value.type)).toEqual(plainJson(testCase.type));
  const dump = dumpUnmarked(value);
  if (testCase.either === undefined) expect(dump).toEqual(testCase.value);
  else expect(testCase.either).toContainEqual(dump);
  expect(dumpMarks(value)).toEqual(testCase.marks ?? []);
  expect({ known: value.kind !== "unknown", whollyKnown: isWhollyKnown(value) }).toEqual({
    known: testCase.known,
    whollyKnown: testCase.whollyKnown,
  });
}
