// @module-tag long
import type { Dialect } from "@landform/dialect";
import { type DiagnosticDocument, diagnosticDocument } from "@landform/json-output";
import { describe, expect } from "vitest";
import { withoutExplanations } from "../support/without-explanations.js";
import { dialects } from "./dialects.js";
import { itMeets } from "./expected-failures.js";
import { ExplanationSnapshot } from "./explanation-snapshot.js";
import { type Found, inFolder, init, plan, validate } from "./project-steps.js";
import { vectorsText } from "./recordings.js";
import { validateFailures } from "./validate-expected-failures.js";

interface VectorCase {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
  /** For `plan`, each as an option `-var`. */
  readonly vars?: readonly string[];
  readonly dialects?: readonly string[];
  readonly result?: VectorResult;
  readonly results?: Partial<Record<Dialect["name"], VectorResult>>;
}
interface VectorResult {
  /** There when it failed. */
  readonly init?: { readonly stderr: string };
  readonly validate: { readonly diagnostics: readonly DiagnosticDocument[] } | { readonly crash: true };
  readonly plan?: { readonly diagnostics: readonly DiagnosticDocument[] };
}

const explanations = new ExplanationSnapshot();

/** What `init`, `validate -json` and `plan -json` say of configurations with one mistake each. */
describe("validate vectors", () => {
  for (const testCase of readCases()) {
    for (const dialect of [dialects.terraform, dialects.tofu]) {
      const result = resultOf(testCase, dialect);
      if (result === undefined) continue;
      itMeets(`${dialect.name}: ${testCase.name}`, validateFailures, () =>
        inFolder(testCase.files, () => expectResult(testCase, result, dialect)),
      );
    }
  }
  explanations.itMatches("validate");
});

async function expectResult(testCase: VectorCase, result: VectorResult, dialect: Dialect): Promise<void> {
  if (testCase.steps.includes("init") || result.init !== undefined) {
    expectErrors(await init(dialect), result.init?.stderr ?? "");
  }
  const validated = await validate(dialect);
  explanations.add(testCase.name, validated.diagnostics);
  if ("crash" in result.validate) expect(validated.diagnostics).not.toEqual([]);
  else expect(documentsOf(validated)).toEqual(sorted(result.validate.diagnostics));
  if (result.plan === undefined) return;
  const planned = await plan(dialect, testCase.vars);
  explanations.add(testCase.name, planned.diagnostics);
  expect(documentsOf(planned)).toEqual(sorted(result.plan.diagnostics));
}

/** Errors as text for a terminal are broken into lines. */
function expectErrors({ diagnostics }: Found, stderr: string): void {
  const text = inOneLine(stderr);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.length > 0).toBe(stderr !== "");
  for (const { summary } of errors) expect(text).toContain(`Error: ${inOneLine(summary)}`);
}

function inOneLine(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}

function documentsOf({ diagnostics, sources }: Found): readonly string[] {
  // Terraform takes a module of `.tofu` files for empty without a word. The snapshot has our warning.
  const shared = diagnostics.filter(({ extra }) => extra?.kind !== "onlyTofuFiles");
  return sorted(shared.map((diagnostic) => diagnosticDocument(diagnostic, sources)));
}

/** In any order, as are the programs' own: they look at several things at the same time. */
function sorted(documents: readonly DiagnosticDocument[]): readonly string[] {
  return documents
    .map((document) => JSON.stringify(withSortedKeys(withoutExplanations(withSortedCycle(document))), undefined, 1))
    .sort();
}

function withSortedCycle(document: DiagnosticDocument): DiagnosticDocument {
  const [, names] = /^Cycle: (.*)$/.exec(document.summary) ?? [];
  if (names === undefined) return document;
  return {
    ...document,
    summary: `Cycle: ${names
      .split(/, (?=[a-z_]+\.)/)
      .sort()
      .join(", ")}`,
  };
}

function withSortedKeys(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(withSortedKeys);
  if (typeof json !== "object" || json === null) return json;
  const entries = Object.entries(json).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, value]) => [key, withSortedKeys(value)]));
}

function readCases(): readonly VectorCase[] {
  return JSON.parse(vectorsText("validate"));
}

function resultOf({ dialects: names, result, results }: VectorCase, { name }: Dialect): VectorResult | undefined {
  return results?.[name] ?? (names?.includes(name) === true ? result : undefined);
}
