import process from "node:process";
import { formatProvider } from "@landform/addrs";
import { Limiter } from "@landform/dag";
import { hasErrors, type SourceLookup, type WithDiagnostics } from "@landform/diagnostics";
import { languageOf } from "@landform/dialect";
import { sourceLookup } from "@landform/hcl";
import { providerRequirements } from "@landform/installer";
import { functionTable } from "@landform/lang";
import type { Policy } from "@landform/policy";
import type { LoadedPolicies, PlanCheck, PlanToCheck, PolicyTexts } from "@landform/policy/check";
import type { HclPolicies } from "@landform/policy/hcl-check";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import type { Loader } from "@landform/typescript-loader";
import { planSchemas } from "../plan/plan-schemas.js";
import { recordPassedCheck } from "../plan/policy-checks.js";
import { embeddedVersion } from "../providers/embedded-locks.js";
import type { PlanReviewer, PlanToReview } from "./review-plan.js";

/** A policy, the path of a file or directory with policies, or the texts of `.policy.hcl` files. */
export type PolicySource = Policy | PolicyTexts | string;

export interface Policies {
  /** `runPlan` calls these before any reviewer that asks a person. Empty without policies. */
  readonly reviewers: readonly PlanReviewer[];
  /** Those in `.policy.hcl` files: one set for each source that has any. */
  readonly hcl: readonly HclPolicies[];
  /** The names of the others: TypeScript policies and scanners. */
  readonly programs: readonly string[];
  /** Adds the policies' own files, which their failures point into. */
  withSources(lookup?: SourceLookup): SourceLookup;
}

const noSources: SourceLookup = { source: () => undefined };

export const noPolicies: Policies = {
  reviewers: [],
  hcl: [],
  programs: [],
  withSources: (lookup = noSources) => lookup,
};

/**
 * Load policies. If that fails, the result's reviewer denies every plan with the same errors. `onRead` gets the paths that
 * they read or pass to a process.
 */
export async function openPolicies(
  sources: readonly PolicySource[],
  env: ProcessEnvironment,
  onRead?: (file: string) => void,
): Promise<WithDiagnostics<Policies>> {
  if (sources.length === 0) return { value: noPolicies, diagnostics: [] };
  const checks = await import("@landform/policy/check");
  const first = await load(sources, env, onRead);
  const { runtime, hclSources } = first.value;
  const hcl =
    hclSources.length === 0
      ? undefined
      : await (await import("@landform/policy/hcl-check")).loadHclPolicies(hclSources, env);
  const { sets = [], files: hclFiles = [] } = hcl?.value ?? {};
  const diagnostics = [...first.diagnostics, ...(hcl?.diagnostics ?? [])];
  const programs = first.value.policies.map(({ name }) => name);
  const { limiter } = runtime;
  const hasFiles = programs.length > 0 && sources.some((source) => typeof source === "string");
  const runtimes = [runtime];
  /** The latest check of each directory and workspace whose plan had deferred changes. */
  const unfinished = new Map<string, PlanCheck>();
  let isUsed = false;
  const reviewer: PlanReviewer = async (subject) => {
    if (hasErrors(diagnostics)) return diagnostics;
    // What the files remember of one root or round must not decide about another.
    const loading = isUsed && hasFiles ? limiter.run(() => load(sources, env, onRead)) : first;
    isUsed = true;
    const { value: loaded, diagnostics: problems } = await loading;
    if (hasErrors(problems)) return problems;
    // All loads share the policies that are objects, and so take turns.
    const own = { ...loaded, runtime: { ...loaded.runtime, limiter } };
    runtimes.push(own.runtime);
    const check = new checks.PlanCheck(own, await planToCheck(subject), sets);
    const key = JSON.stringify([subject.project.directory, subject.project.workspace]);
    const findings = await check.run(unfinished.get(key));
    if (subject.plan.deferred.length > 0) unfinished.set(key, check);
    else unfinished.delete(key);
    if (!hasErrors(findings)) recordPassedCheck(subject.plan, check);
    return findings;
  };
  const withSources = (lookup = noSources): SourceLookup => {
    // A check may load files after this call.
    const own: SourceLookup["source"] = (file) =>
      runtimes
        .map(({ loader }) => loader.files.sources)
        .filter((files) => files.has(file))
        .map((files) => sourceLookup(files).source(file))[0];
    const texts = sourceLookup(new Map(hclFiles.map(({ filename, text }) => [filename, text])));
    return { ...lookup, source: (file) => lookup.source(file) ?? own(file) ?? texts.source(file) };
  };
  return { value: { reviewers: [reviewer], hcl: sets, programs, withSources }, diagnostics };
}

async function load(
  sources: readonly PolicySource[],
  env: ProcessEnvironment,
  onRead: ((file: string) => void) | undefined,
): Promise<WithDiagnostics<LoadedPolicies>> {
  const { openLoader, timeLimitMs } = await import("../typescript-loader.js");
  const { Definitions, loadPolicies } = await import("@landform/policy/check");
  const definitions = new Definitions(() => loader.modules.isLoadingPackage);
  const api = await import("@landform/policy");
  const entry = {
    ...api,
    definePolicy: definitions.recording(api.definePolicy),
    checkov: definitions.recording(api.checkov),
    conftest: definitions.recording(api.conftest),
    trivy: definitions.recording(api.trivy),
  };
  const loader: Loader = await openLoader(env, {
    // A caller may have set a variable for its policies since it opened the project.
    env: env === process.env ? env : mergeEnvironments(process.env, env),
    awaitsBackgroundWork: true,
    enforcesAssertions: true,
    modules: { "landform/policy": async () => entry },
    preload: ["landform/policy"],
    onRead,
  });
  return loadPolicies(sources, { loader, definitions, timeoutMs: timeLimitMs(env), limiter: new Limiter(1) });
}

async function planToCheck({ project, plan }: PlanToReview): Promise<PlanToCheck> {
  const { root, workspace, dialect, directory, functionAccess } = project;
  const schemas = await planSchemas(project, plan);
  const functions = functionTable({
    ...functionAccess,
    dialect: languageOf(dialect),
    baseDirectory: directory,
    pureOnly: true,
  });
  const schemasOf: PlanToCheck["schemasOf"] = (provider) => schemas.get(provider);
  const providerVersions = new Map<string, string>();
  for (const each of providerRequirements(root, plan.priorState).values()) {
    const name = formatProvider(each.provider);
    const version = project.lockFile.get(name)?.version ?? embeddedVersion(project, each);
    if (version !== undefined) providerVersions.set(name, version);
  }
  return { plan, root, directory, workspace, dialect, functions, providers: schemas.all, schemasOf, providerVersions };
}
