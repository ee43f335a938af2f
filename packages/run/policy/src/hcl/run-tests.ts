import { dirname, join, normalize, sep } from "node:path";
import { type Diagnostic, DiagnosticList, memoize, quoted, type SourceRange } from "@landform/diagnostics";
import { problem } from "./decode.js";
import type { GivenInputs } from "./inputs.js";
import { createJudge } from "./judge.js";
import { joinFiles } from "./load-policy-set.js";
import type { NamedText, PolicyFile } from "./policy-set.js";
import { readPolicyFile } from "./read-policy-file.js";
import { readTestFile, type TestFile } from "./read-test-file.js";
import type { Subject } from "./subjects.js";
import type { Verdict } from "./verdict.js";

export interface PolicyTestFile {
  readonly filename: string;
  /** With an error, the file has no cases. */
  readonly diagnostics: readonly Diagnostic[];
  readonly cases: readonly PolicyTestCase[];
}

export interface PolicyTestCase {
  readonly address: string;
  readonly range: SourceRange;
  readonly expectsFailure: boolean;
  /** An error in a policy is not the failure that a case expects. */
  readonly passed: boolean;
  readonly verdicts: readonly Verdict[];
}

/** File names are paths: the `targets` of a test start from its directory. */
export function runPolicyTests(
  policies: readonly NamedText[],
  tests: readonly NamedText[],
  inputs: Readonly<Record<string, string>> = {},
): PolicyTestFile[] {
  const read = memoize((policy: NamedText) => {
    const diags = new DiagnosticList();
    return { file: readPolicyFile(policy, diags), diags };
  });
  const byPath = new Map(policies.map((policy) => [normalize(policy.filename), policy]));
  return tests.map((text) => {
    const diags = new DiagnosticList();
    const test = readTestFile(text, diags);
    const targets = test === undefined ? [] : targetsOf(test, dirname(text.filename), byPath, diags).map(read);
    for (const target of targets) target.diags.addTo(diags);
    const files = targets.map(({ file }) => file);
    const cases =
      test === undefined || diags.hasErrors ? [] : runCases(test, files, new Map(Object.entries(inputs)), diags);
    return { filename: text.filename, diagnostics: diags.items, cases: diags.hasErrors ? [] : cases };
  });
}

function targetsOf(
  { targets }: TestFile,
  directory: string,
  policies: ReadonlyMap<string, NamedText>,
  diags: DiagnosticList,
): readonly NamedText[] {
  if (targets === undefined) return [...policies.values()];
  const found = targets.paths.flatMap((target) => {
    const path = join(directory, target, ".");
    const inside = path === "." ? "" : path + sep;
    const matching = [...policies].filter(
      ([name]) => name === path || name === `${path}.policy.hcl` || name.startsWith(inside),
    );
    if (matching.length === 0) {
      const detail = `No policy file is at ${quoted(target)}. A target starts from the test's directory, and lies among the policies that are tested.`;
      diags.add(problem("Test target not found", detail, targets.range));
    }
    return matching.map(([, policy]) => policy);
  });
  return [...new Set(found)];
}

function runCases(
  test: TestFile,
  files: readonly PolicyFile[],
  given: GivenInputs,
  diags: DiagnosticList,
): readonly PolicyTestCase[] {
  const resources = test.mocks.flatMap(({ subject }) => (subject.kind === "resource" ? [subject] : []));
  const judgeWith = (own: GivenInputs): ((subject: Subject) => Verdict[]) | undefined => {
    const set = diags.hasErrors ? undefined : joinFiles(files, new Map([...given, ...test.inputs, ...own]), {}, diags);
    return set === undefined ? undefined : createJudge(set, resources);
  };
  let commonJudge: ReturnType<typeof judgeWith>;
  return test.mocks
    .filter(({ isSkipped }) => !isSkipped)
    .map(({ subject, range, expectsFailure, inputs }) => {
      if (inputs.size === 0) commonJudge ??= judgeWith(inputs);
      const verdicts = (inputs.size === 0 ? commonJudge : judgeWith(inputs))?.(subject) ?? [];
      const isDecided = verdicts.every(({ outcome }) => outcome === "pass" || outcome === "fail");
      const passed = isDecided && verdicts.some(({ outcome }) => outcome === "fail") === expectsFailure;
      return { address: subject.address, range, expectsFailure, passed, verdicts };
    });
}
