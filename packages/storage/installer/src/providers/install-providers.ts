import { formatProvider, formatVersion, type Provider } from "@landform/addrs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { mapConcurrently } from "../map-concurrently.js";
import { isBackendAlias } from "../services/host-aliases.js";
import { chooseRelease, constraintText, isLockAcceptable } from "./choose-release.js";
import {
  clearAbandonedPackages,
  type InstalledRelease,
  installRelease,
  isInstalled,
  type Release,
} from "./install-release.js";
import type { InstallRequest } from "./install-request.js";
import type { LockFile } from "./lock-file.js";
import type { ProviderLock } from "./provider-lock.js";
import type { ProviderRequirement } from "./provider-requirements.js";
import { queryProblem } from "./query-problem.js";
import { downloadRetries } from "./sources/download-retries.js";
import { ProviderSources } from "./sources/provider-sources.js";
import { unavailableText } from "./sources/source-problem.js";
import { unavailableWarning } from "./unavailable-warning.js";

export interface Installation {
  /** The locks afterwards: of the requirements only. */
  readonly locks: LockFile;
  /** Those that no package was found for and that a stand-in answers for. */
  readonly standIns: readonly ProviderRequirement[];
  /** All providers are embedded and nothing is locked, so no registry was asked. */
  readonly isEmbeddedOnly: boolean;
  /** Locked by hashes that were computed here alone: machines of another platform have none to compare with. */
  readonly incomplete: readonly Provider[];
  /** Something was installed that others than HashiCorp signed. */
  readonly isSignedByOthers: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

/** So many releases are looked for, and then downloaded, at a time. */
const atATime = 8;

/** Choose a version of each provider and put its package in place. Goes on after failures, to report all of them. */
export async function installProviders(request: InstallRequest): Promise<Installation> {
  const places = { methods: request.methods, hosts: request.hosts, downloadRetries: downloadRetries(request.env) };
  // An alias of the backend's host may mean another host in each root, so its answers are not shared.
  const usesAlias = request.requirements.some(({ provider }) => isBackendAlias(provider.hostname));
  const sources = (usesAlias ? undefined : request.downloads?.providerSources(places)) ?? new ProviderSources(places);
  await Promise.all(request.requirements.map(({ provider }) => clearAbandonedPackages(provider, request)));
  const isEmbeddedOnly = await needsNoLockFile(sources, request);
  const steps = await mapConcurrently(request.requirements, atATime, async (requirement) => ({
    requirement,
    step: isEmbeddedOnly ? ({ kind: "standIn" } as const) : await chooseStep(requirement, sources, request),
  }));
  const results = await mapConcurrently(steps, atATime, async ({ requirement, step }) => ({
    requirement,
    ...(await takeIfAdmitted(step, requirement, sources, request)),
  }));
  const installed = results.flatMap(({ release }) => release ?? []);
  return {
    locks: new Map(results.flatMap(({ lock }) => (lock === undefined ? [] : [[formatProvider(lock.provider), lock]]))),
    standIns: results.flatMap(({ isStandIn, requirement }) => (isStandIn ? requirement : [])),
    isEmbeddedOnly,
    incomplete: installed.flatMap(({ isIncomplete, lock }) => (isIncomplete ? lock.provider : [])),
    isSignedByOthers: installed.some(({ isSignedByOthers }) => isSignedByOthers),
    diagnostics: results.flatMap(({ diagnostics }) => diagnostics),
  };
}

/** A lock file must list every provider. So one provider that gets an entry is enough for all to be locked. */
async function needsNoLockFile(sources: ProviderSources, request: InstallRequest): Promise<boolean> {
  const { requirements, dialect } = request;
  if (request.upgrade || request.locksEmbedded === true || request.locks.size > 0) return false;
  if (requirements.some((requirement) => request.embeddedVersion?.(requirement) === undefined)) return false;
  const inDirectories = await Promise.all(
    requirements.map((requirement) =>
      chooseRelease(requirement, undefined, { sources, dialect, directoriesOnly: true }),
    ),
  );
  return inDirectories.every(({ kind }) => kind === "none");
}

type Step =
  | { readonly kind: "installed"; readonly lock: ProviderLock }
  | { readonly kind: "install"; readonly release: Release; readonly warnings: readonly Diagnostic[] }
  /** Use the embedded provider without asking the network. */
  | { readonly kind: "standIn" }
  | { readonly kind: "unavailable"; readonly reason: string }
  | { readonly kind: "problem"; readonly problem: Diagnostic };

interface StepResult {
  /** The provider's entry in the lock file afterwards. */
  readonly lock: ProviderLock | undefined;
  readonly release?: InstalledRelease;
  readonly isStandIn?: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

async function takeIfAdmitted(
  step: Step,
  requirement: ProviderRequirement,
  sources: ProviderSources,
  request: InstallRequest,
): Promise<StepResult> {
  const { provider } = requirement;
  const version = versionOf(step, requirement, request);
  const findings = version === undefined ? [] : (request.gate?.(provider, version) ?? []);
  if (hasErrors(findings)) return { lock: request.locks.get(formatProvider(provider)), diagnostics: findings };
  const result = await take(step, requirement, sources, request);
  return { ...result, diagnostics: [...findings, ...result.diagnostics] };
}

function versionOf(step: Step, requirement: ProviderRequirement, request: InstallRequest): string | undefined {
  if (step.kind === "installed") return step.lock.version;
  if (step.kind === "install") return formatVersion(step.release.version);
  return step.kind === "problem" ? undefined : request.embeddedVersion?.(requirement);
}

async function take(
  step: Step,
  requirement: ProviderRequirement,
  sources: ProviderSources,
  request: InstallRequest,
): Promise<StepResult> {
  const lock = request.locks.get(formatProvider(requirement.provider));
  switch (step.kind) {
    case "standIn":
      return { lock, isStandIn: true, diagnostics: [] };
    case "unavailable":
      return withoutPackage(requirement, step.reason, request);
    case "problem":
      return { lock, diagnostics: [step.problem] };
    case "installed":
      request.onEvent?.({ kind: "alreadyInstalled", provider: requirement.provider, version: step.lock.version });
      return { lock, diagnostics: [] };
    case "install": {
      const release = await installRelease(step.release, sources, request);
      if ("lock" in release) return { lock: release.lock, release, diagnostics: step.warnings };
      return release.unavailable !== undefined && mayStandIn(requirement, request)
        ? withoutPackage(requirement, release.unavailable, request)
        : { lock, diagnostics: [...step.warnings, release.problem] };
    }
  }
}

function mayStandIn(requirement: ProviderRequirement, request: InstallRequest): boolean {
  const version = request.embeddedVersion?.(requirement);
  const lock = request.locks.get(formatProvider(requirement.provider));
  return version !== undefined && (request.upgrade || lock === undefined || lock.version === version);
}

/** Go on with the locked package if it is in place, and otherwise with the embedded provider. */
async function withoutPackage(
  requirement: ProviderRequirement,
  reason: string,
  request: InstallRequest,
): Promise<StepResult> {
  const { provider } = requirement;
  const { dialect } = request;
  const lock = request.locks.get(formatProvider(provider));
  const warn = (consequence: string) => [unavailableWarning(provider, { reason, consequence }, dialect)];
  if (lock !== undefined && isLockAcceptable(lock, requirement) && (await isInstalled(lock, request))) {
    request.onEvent?.({ kind: "alreadyInstalled", provider, version: lock.version });
    return { lock, diagnostics: warn(`The installed version ${lock.version} stays selected.`) };
  }
  const version = request.embeddedVersion?.(requirement);
  const used = `Version ${version}, which is embedded in landform, is used instead.`;
  if (lock?.version === version)
    return { lock, isStandIn: true, diagnostics: warn(`${used} The lock file selects the same version.`) };
  const entry =
    lock === undefined ? "It has no entry in the lock file" : `The lock file loses its entry for ${lock.version}`;
  const advice = `so run "${commandOf(dialect)} init" where the package is available before you commit that file`;
  return { lock: undefined, isStandIn: true, diagnostics: warn(`${used} ${entry}, ${advice}.`) };
}

async function chooseStep(
  requirement: ProviderRequirement,
  sources: ProviderSources,
  request: InstallRequest,
): Promise<Step> {
  const { provider } = requirement;
  const { dialect } = request;
  const lock = request.locks.get(formatProvider(provider));
  const pinned = request.upgrade ? undefined : lock;
  const standIn = request.embeddedVersion?.(requirement);
  announce(requirement, lock, request);
  // What is in place needs no source: a directory that another tool prepared works without a network.
  if (pinned !== undefined && isLockAcceptable(pinned, requirement) && (await isInstalled(pinned, request)))
    return { kind: "installed", lock: pinned };
  const choice = await chooseRelease(requirement, pinned, { sources, dialect });
  if (choice.kind === "none") {
    if (mayStandIn(requirement, request))
      return { kind: "unavailable", reason: unavailableText(choice.problem, provider, dialect.productName) };
    const problem = await queryProblem(provider, choice.problem, { ...request, sources });
    return { kind: "problem", problem: standIn === undefined ? problem : offering(standIn, problem, request) };
  }
  const { version, warnings } = choice;
  const sameLock = lock?.version === formatVersion(version) ? lock : undefined;
  if (sameLock !== undefined && (await isInstalled(sameLock, request))) return { kind: "installed", lock: sameLock };
  return {
    kind: "install",
    warnings: warnings.length === 0 ? [] : [registryWarning(provider, warnings)],
    release: { provider, version, constraints: constraintText(requirement), ...(sameLock && { lock: sameLock }) },
  };
}

/** The problem that a locked version can't be had, with the way to another one that can. */
function offering(version: string, problem: Diagnostic, { dialect }: InstallRequest): Diagnostic {
  const advice = `Version ${version} is part of this program. To give up the locked version for it, run:\n    ${commandOf(dialect)} init -upgrade`;
  return { ...problem, detail: `${problem.detail}\n\n${advice}` };
}

function registryWarning(provider: Provider, warnings: readonly string[]): Diagnostic {
  const lines = warnings.map((warning) => `- ${warning}`).join("\n");
  return {
    severity: "warning",
    summary: "Additional provider information from registry",
    detail: `The remote registry returned warnings for ${formatProvider(provider)}:\n${lines}`,
  };
}

function announce(requirement: ProviderRequirement, lock: ProviderLock | undefined, request: InstallRequest): void {
  const { provider } = requirement;
  if (lock !== undefined && !request.upgrade) request.onEvent?.({ kind: "reuseLocked", provider });
  else request.onEvent?.({ kind: "find", provider, constraints: constraintText(requirement) });
}
