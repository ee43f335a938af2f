import { parseConfig } from "@landform/hcl";
import { describe, expect, it } from "vitest";
import { ExplanationSnapshot } from "./explanation-snapshot.js";
import { dumpBody } from "./hclsyntax-dump.js";
import { recordOf, vectorsText } from "./recordings.js";

interface Case {
  readonly group: string;
  readonly source?: string;
  readonly sourceBase64?: string;
  readonly ok: boolean;
  readonly diagnostics: readonly unknown[];
  readonly body: unknown;
}

function readCases(): readonly Case[] {
  const text = vectorsText("hcl-syntax");
  return JSON.parse(text, (key, value) => (key === "number" ? Number(value) : value));
}

const cases = readCases().map((testCase, index) => ({ ...testCase, index }));

const explanations = new ExplanationSnapshot();

describe("hclsyntax vectors", () => {
  it.each(cases)("diagnostics: $group $index", (testCase) => {
    const { diagnostics } = parse(testCase);
    explanations.add(testCase.source ?? testCase.sourceBase64, diagnostics);
    expect(diagnostics.map(recordOf)).toEqual(testCase.diagnostics);
  });

  it.each(cases.filter(({ ok }) => ok))("tree: $group $index", (testCase) => {
    expect(dumpBody(parse(testCase).value)).toEqual(testCase.body);
  });
  explanations.itMatches("hcl-syntax");
});

function parse(testCase: Case) {
  const source = testCase.source ?? Buffer.from(testCase.sourceBase64 ?? "", "base64");
  return parseConfig(source, "main.tf");
}
