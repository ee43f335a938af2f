import { type Diagnostic, isRecord, quoted, type Severity } from "@landform/diagnostics";
import { runUserCode } from "@landform/typescript";
import { objectOrNull } from "./add-changes.js";
import { withCloneableProxies } from "./clone-value.js";
import type { PolicyRuntime } from "./load-policies.js";
import type { PlanToCheck } from "./plan-to-check.js";
import type { Policy, PolicyContext, ReportFinding } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import type { PolicyObject } from "./policy-value.js";
import { misspelledName, type Reader, strictMembers, watchMembers } from "./strict-members.js";

export interface PolicyRun {
  readonly subject: PlanToCheck;
  readonly input: PolicyInput;
  readonly items: Items;
  readonly runtime: PolicyRuntime;
  readonly read: Reader["read"];
  readonly readUnknown: Reader["readUnknown"];
  /** Receives a finding that is reported after the run has ended. */
  readonly onLate: (finding: Diagnostic) => void;
}

export interface PolicyResult {
  /** Their secrets are not masked yet. */
  readonly findings: readonly Diagnostic[];
  /** It threw, ran out of time or did something that is not understood. */
  readonly hasFailed: boolean;
}

/** Call a policy's `check` once, and wait for all that it starts. */
export async function runPolicy(policy: Policy, run: PolicyRun): Promise<PolicyResult> {
  const { input, items, subject, read, readUnknown } = run;
  const { loader, timeoutMs, definitions } = run.runtime;
  const name = quoted(policy.name);
  const extra = { kind: "policy", policy: policy.name } as const;
  const findings: Diagnostic[] = [];
  let report = (finding: Diagnostic): void => void findings.push(finding);
  let mistake: Error | undefined;
  const fail = (message: string): never => {
    mistake ??= new Error(message);
    throw mistake;
  };
  const reporter =
    (severity: Severity, summary: string): ReportFinding =>
    (...args: readonly unknown[]) =>
      report({ severity, summary, extra, ...(findingOf(args, input) ?? fail(wrongArguments)) });
  const deny = reporter("error", `Denied by policy ${name}`);
  const warn = reporter("warning", `Warning from policy ${name}`);
  const members = { mode: subject.plan.mode, workspace: subject.workspace, ...items, deny, warn };
  const context: PolicyContext = { ...members, variables: variablesView(input) };
  const check = async (): Promise<void> => {
    // A finding from `changes.forEach(async …)` or from a callback must count too.
    await loader.complete(async () => {
      const result: unknown = await policy.check(strictMembers(context, "The context of a policy", input.reader));
      if (result === false) deny("The check returned false.");
      else if (typeof result === "string" && result !== "") deny(result);
      else if (!(await isEmptyResult(result))) fail(resultProblem(result));
    });
    if (mistake !== undefined) throw mistake;
    definitions.checkLateOnes();
  };
  input.setReader({ read, readUnknown, fail, typed: new Set() });
  const { diagnostics } = await withCloneableProxies(() =>
    runUserCode(check, { what: `The policy ${name}`, timeoutMs, files: loader.files }),
  );
  input.setReader(undefined);
  report = run.onLate;
  const failures = diagnostics.map((failure) => ({
    ...failure,
    extra,
    detail: `${failure.detail}\n\nA policy that fails denies the plan.`,
  }));
  return { findings: [...findings, ...failures], hasFailed: failures.length > 0 };
}

/** One policy serves many configurations, so only a name that is close to a declared one is taken for a mistake. */
function variablesView(input: PolicyInput): PolicyObject {
  const variables = objectOrNull(input.slots.get(variablesKey)?.read() ?? null) ?? {};
  const check = (name: string): void => {
    const meant = misspelledName(name, Object.keys(variables));
    if (meant === undefined) return;
    const advice = `If only some configurations have it, test for it first: ${quoted(name)} in variables.`;
    input.reader().fail(`There is no variable ${quoted(name)}. Did you mean ${quoted(meant)}? ${advice}`);
  };
  return watchMembers(variables, { onMissing: check, onAbsent: check });
}

/** `changes.map(…)` in place of a loop gives a list of empty results, or of promises of them. */
async function isEmptyResult(result: unknown): Promise<boolean> {
  if (!Array.isArray(result)) return result === undefined || result === null || result === true || result === "";
  return (await Promise.all(result.map(async (each) => isEmptyResult(await each)))).every(Boolean);
}

function resultProblem(result: unknown): string {
  const advice = "Report each finding with deny or warn, and return nothing.";
  if (Object.prototype.toString.call(result).endsWith("Generator]"))
    return `The check is a generator, which nothing iterates. ${advice}`;
  const kind = Array.isArray(result) ? "a list" : typeof result === "object" ? "an object" : `a ${typeof result}`;
  return `The check returned ${kind}, which is not a verdict. ${advice}`;
}

const wrongArguments = "deny and warn take a message, or an item of the plan and a message.";

/** Policies are not type-checked when they run, so the arguments of `deny` and `warn` may be anything. */
function findingOf(
  [first, message]: readonly unknown[],
  { ranges }: PolicyInput,
): Pick<Diagnostic, "detail" | "address" | "subject"> | undefined {
  if (typeof first === "string" && message === undefined) return { detail: first };
  const address = isRecord(first) && "address" in first ? first.address : undefined;
  if (typeof address !== "string" || !ranges.has(address) || typeof message !== "string") return undefined;
  const subject = ranges.get(address);
  return { detail: message, address, ...(subject && { subject }) };
}
