import { existsSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, hasErrors, isRecord, quoted, type Severity } from "@landform/diagnostics";
import { runUserCode } from "@landform/typescript";
import { objectOrNull } from "./add-changes.js";
import { withCloneableProxies } from "./clone-value.js";
import type { PolicyRuntime } from "./load-policies.js";
import { Observation } from "./observe/observation.js";
import { currentSite, type Site } from "./observe/sites.js";
import type { PlanToCheck } from "./plan-to-check.js";
import type { Policy, PolicyContext, ReportFinding } from "./policy.js";
import { type Items, type PolicyInput, variablesKey } from "./policy-input.js";
import type { PolicyObject } from "./policy-value.js";
import { asView, misspelledName, type Reader, strictMembers, watchMembers } from "./strict-members.js";

export interface PolicyRun {
  readonly subject: PlanToCheck;
  readonly input: PolicyInput;
  readonly items: Items;
  readonly runtime: PolicyRuntime;
  readonly read: Reader["read"];
  readonly readUnknown: Reader["readUnknown"];
  /** Receives a finding that is reported after the run has ended. */
  readonly onLate: (finding: Diagnostic) => void;
  readonly isAsPlanned?: boolean;
  readonly trial?: Trial | undefined;
}

/** How a run differs from the original. */
export interface Trial {
  /** The site of the near miss that counts as a match. */
  readonly site?: string;
  readonly unset?: Reader["unset"];
}

export interface PolicyResult {
  /** Their secrets are not masked yet. */
  readonly findings: readonly Diagnostic[];
  /** It threw, ran out of time or did something that is not understood. */
  readonly hasFailed: boolean;
}

export interface ObservedResult extends PolicyResult {
  /** The findings that the policy has meant: its reports and what it has thrown, but not its own faults. */
  readonly verdicts: readonly Diagnostic[];
  /** It has failed for a mistake that landform has noticed. The last finding says which. */
  readonly isMistaken: boolean;
  readonly observation: Observation;
}

/** Call a policy's `check` once, and wait for all that it starts. */
export async function runPolicy(policy: Policy, run: PolicyRun): Promise<ObservedResult> {
  const { input, items, subject, trial, isAsPlanned = false } = run;
  const { loader, timeoutMs, definitions, observer } = run.runtime;
  const name = quoted(policy.name);
  const extra = { kind: "policy", policy: policy.name } as const;
  const findings: Diagnostic[] = [];
  let report = (finding: Diagnostic): void => void (observation.isCutShort || findings.push(finding));
  let mistake: Error | undefined;
  const fail = (message: string): never => {
    mistake ??= new Error(message);
    throw mistake;
  };
  const observation = new Observation({
    files: loader.files,
    types: input.types,
    fail,
    trialSite: trial?.site,
    hasOpenConnection: loader.hasOpenConnection(),
    onFileRead(file, mayBeRelative) {
      const meant = path.resolve(subject.directory ?? ".", path.relative(".", file));
      if (!mayBeRelative || meant === file || !existsSync(meant)) return;
      const problem = `It reads ${file}, but the paths of this plan are relative to its root module, which has ${meant}. Write path.resolve(directory, file), with the directory of the context.`;
      if (existsSync(file)) doubt(problem);
      else fail(problem);
    },
  });
  const read = (key: string, location: string): void => {
    observation.steps.reads++;
    run.read(key, location);
  };
  const readUnknown = (key: string, location: string): void => {
    const owner = input.slots.get(key)?.address ?? key;
    const attribute = location.split("/").slice(1).map(decodeURIComponent).join(".");
    observation.unknowns.noteRead(owner, attribute === "" ? owner : `${quoted(attribute)} of ${owner}`);
    run.readUnknown(key, location);
  };
  const reporter =
    (severity: Severity, summary: string): ReportFinding =>
    (...args: readonly unknown[]) => {
      const finding = findingOf(args, input) ?? fail(wrongArguments);
      const remark = severity === "error" ? observation.unknowns.remark(finding.address) : "";
      const verdict = { severity, summary, extra, ...finding, detail: finding.detail + remark };
      if (trial?.unset !== undefined) observation.reportSites.set(verdict, currentSite(loader.files).key);
      report(verdict);
    };
  const deny = reporter("error", `Denied by policy ${name}`);
  const warn = reporter("warning", `Warning from policy ${name}`);
  const members = {
    mode: subject.plan.mode,
    workspace: subject.workspace,
    directory: path.resolve(subject.directory ?? "."),
    ...items,
    deny,
    warn,
  };
  const context: PolicyContext = { ...members, variables: variablesView(input, subject) };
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
    mistake = hasErrors(findings) ? undefined : observation.failures.first(findings.length > 0);
    if (mistake !== undefined) throw mistake;
  };
  let hasThrownVerdict = false;
  const noteThrown = (error: unknown): never => {
    hasThrownVerdict = mistake === undefined && !observation.isCutShort && !(error instanceof TypeError);
    throw error;
  };
  const listed: Reader["listed"] = (view, names) => {
    observation.unset.noteListing(view);
    observation.copies.noteListing(view, names);
  };
  const readNoBlocks: Reader["readNoBlocks"] = (key, location, attribute) => {
    const place = `${key}\n${location}`;
    if (attribute === undefined || !observation.noBlocks.has(place)) observation.noBlocks.set(place, attribute);
  };
  const doubts = new Map<string, Site>();
  const doubt = (message: string): void => void (doubts.has(message) || doubts.set(message, currentSite(loader.files)));
  const soughtAttribute: Reader["soughtAttribute"] = (type, names) => observation.types.noteAttribute(type, names);
  const reports = { read, readUnknown, readNoBlocks, listed, soughtAttribute, sawUnset: observation.unset.noteSeen };
  input.setReader({ ...reports, doubt, fail, isAsPlanned, unset: trial?.unset, typed: new Set() });
  observer.current = observation;
  const { diagnostics } = await withCloneableProxies(() =>
    runUserCode(() => check().catch(noteThrown), { what: `The policy ${name}`, timeoutMs, files: loader.files }),
  );
  observer.current = undefined;
  input.setReader(undefined);
  if (!observation.isCutShort) report = run.onLate;
  const failures = diagnostics.map((failure) => ({
    ...failure,
    extra,
    detail: `${failure.detail}${hasThrownVerdict ? observation.unknowns.remark() : ""}\n\nA policy that fails denies the plan.`,
  }));
  const [listener] = observation.listeners?.waiting ?? [];
  if (listener !== undefined) doubts.set(stillListening, listener);
  for (const [message, site] of observation.unknowns.doubts) doubts.set(message, site);
  if (findings.length + failures.length === 0)
    for (const [message, site] of [...observation.failures.doubts(), ...observation.actions.doubts()])
      doubts.set(message, site);
  const warnings = Array.from(doubts, ([message, { range }]): Diagnostic => {
    const detail = `The policy ${name} may lose a finding. ${message}`;
    return {
      severity: "warning",
      summary: "Doubtful code in a policy",
      detail,
      extra,
      ...(range && { subject: range }),
    };
  });
  const reported = [...findings, ...failures];
  const hasFailed = failures.length > 0;
  const isMistaken = hasFailed && mistake !== undefined && !observation.isCutShort;
  return {
    findings: [...warnings, ...reported],
    verdicts: hasThrownVerdict ? reported : findings,
    hasFailed,
    isMistaken,
    observation,
  };
}

const stillListening =
  "This callback has not been called when the check ends, and landform does not wait for a connection that was open before. Await the answer, or open the connection inside of check.";

/** One policy serves many configurations, so only a name that is close to a declared one is taken for a mistake. */
function variablesView(input: PolicyInput, { root }: PlanToCheck): PolicyObject {
  const variables = objectOrNull(input.slots.get(variablesKey)?.read() ?? null) ?? {};
  const check = (name: string): void => {
    if (root.module.variables.get(name)?.ephemeral === true)
      input
        .reader()
        .fail(
          `The variable ${quoted(name)} is ephemeral, so the plan has no value for it. Check what it sets instead.`,
        );
    const meant = misspelledName(name, Object.keys(variables));
    if (meant === undefined) return;
    const advice = `If only some configurations have it, test for it first: ${quoted(name)} in variables.`;
    input.reader().fail(`There is no variable ${quoted(name)}. Did you mean ${quoted(meant)}? ${advice}`);
  };
  return asView(watchMembers(variables, { onMissing: check, onAbsent: check }), "data");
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
