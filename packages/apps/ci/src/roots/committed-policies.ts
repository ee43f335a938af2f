import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { hasErrors } from "@landform/diagnostics";
import { withTemporaryDirectory } from "@landform/installer";
import { noPolicies, openPolicies, type Policies } from "@landform/project";
import { linkDirectory } from "@landform/system";
import { CiFailure } from "../job/ci-failure.js";
import type { CiJob } from "../job/ci-job.js";

/** The default policy directory. It needs no flag, so a pull request cannot disable it by editing the pipeline. */
const standardDirectory = path.join(".landform", "policies");

/** The files that decide what `node_modules` holds. */
const packageFiles =
  /(?:^|\/)(?:package(?:-lock)?\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-[^/]*|bun\.lockb?|\.npmrc|\.yarnrc[^/]*|node_modules)(?:\/|$)/;

/**
 * Matches configuration files. A policy may read these from the working tree, because they are the change under review.
 */
const configurationFiles = /\.(?:hcl|tf|tfvars|tofu)(?:\.json|\.[cm]?ts)?$/;

export interface CommittedPolicies extends Policies {
  /** The paths that the policies have read or passed to a process so far. */
  readonly used?: ReadonlySet<string>;
}

/**
 * Run `work` with the policies from `commit`, ignoring those in the working tree. If they fail to load, `otherwise`
 * handles the failure, and by default throws it.
 */
export async function withCommittedPolicies<T>(
  job: CiJob,
  commit: string,
  work: (policies: CommittedPolicies) => Promise<T>,
  otherwise: (failure: CiFailure) => Promise<T> = (failure) => Promise.reject(failure),
): Promise<T> {
  const { checkout, run, env } = job;
  const { top, directory } = checkout;
  const { given, standard } = policyPaths(job);
  const isInside = (file: string): boolean => file === top || file.startsWith(top + path.sep);
  const committed: string[] = [];
  for (const file of new Set([...standard, ...given.filter(isInside)])) {
    if (await checkout.has(commit, file)) committed.push(file);
    else if (given.includes(file)) throw policyNotCommittedError(path.relative(directory, file));
  }
  const outside = given.filter((file) => !isInside(file));
  if (committed.length + outside.length === 0) return work(noPolicies);
  return withTemporaryDirectory(async (temporary) => {
    const copy = committed.length === 0 ? top : await checkout.export(commit, temporary);
    const inCopy = (file: string): string => path.join(copy, path.relative(top, file));
    const installed = [...new Set(committed.flatMap((file) => directoryAndParents(file, top)))]
      .map((each) => path.join(each, "node_modules"))
      .filter((each) => existsSync(each) && !existsSync(inCopy(each)));
    if (installed.length > 0 && !(await checkout.modifiedFiles(commit)).some((file) => packageFiles.test(file)))
      for (const each of installed) await linkDirectory(each, inCopy(each));
    const used = new Set<string>();
    const files = [...committed.map(inCopy), ...outside];
    const { value, diagnostics } = await openPolicies(files, env, (file) => used.add(file));
    run.report(undefined, diagnostics, value.withSources());
    const refusal = jobInputRefusal(job, value, standard.map(inCopy));
    if (refusal !== undefined) return otherwise(refusal);
    if (!hasErrors(diagnostics)) return work({ ...value, used });
    const detail =
      "The log shows why. They come from the base branch, and can import installed packages only if the pull request leaves those as they are. Correct the policies or change the packages in a pull request that plans no changes.";
    return otherwise(new CiFailure("Policies cannot be loaded", detail));
  });
}

/**
 * Fail if a policy read a data file that the pull request changed, which would let the pull request weaken the policy.
 */
export async function checkPolicyData({ checkout }: CiJob, base: string, { used }: CommittedPolicies): Promise<void> {
  if (used === undefined) return;
  const { top, directory } = checkout;
  const paths = new Set([...used].flatMap((each) => (existsSync(each) ? [each, realpathSync(each)] : each)));
  for (const each of directoryAndParents(directory, top)) paths.delete(each);
  const changed = (await checkout.modifiedFiles(base)).find(
    (name) =>
      !configurationFiles.test(name) && directoryAndParents(path.join(top, name), top).some((each) => paths.has(each)),
  );
  if (changed === undefined) return;
  const detail = `A policy has used ${changed} in the working tree, so it got this pull request's version. Change that file in a pull request that plans no changes, or let the policy find it from import.meta.url, which leads to the base branch's version.`;
  throw new CiFailure("Pull request changes what a policy reads", detail);
}

/**
 * Fail if the pull request's own version of the policies does not load, because every job after the merge would fail.
 */
export async function checkProposedPolicies(job: CiJob): Promise<void> {
  const { given, standard } = policyPaths(job);
  const files = [...new Set([...standard.filter((each) => existsSync(each)), ...given])];
  if (files.length === 0) return;
  const { value, diagnostics } = await openPolicies(files, job.env);
  const refusal = jobInputRefusal(job, value, standard);
  if (refusal !== undefined) throw refusal;
  if (!hasErrors(diagnostics)) return;
  job.run.report(undefined, diagnostics, value.withSources());
  const detail = "After the merge, nothing could be applied. The log shows why.";
  throw new CiFailure("Policies of the pull request cannot be loaded", detail);
}

/** A pull request can edit the pipeline's variables. To ignore one would be no safer, since it may raise a rule's level. */
function jobInputRefusal({ env }: CiJob, { hcl }: Policies, standard: readonly string[]): CiFailure | undefined {
  const variable = hcl
    .filter(({ files }) => files.some(({ filename }) => standard.some((each) => filename.startsWith(each + path.sep))))
    .flatMap(({ set }) => Array.from(set.inputs.keys(), (name) => `TFPOLICY_INPUT_${name}`))
    .find((name) => env[name] !== undefined);
  if (variable === undefined) return undefined;
  const detail = `${variable} sets an input of the policies in ${standardDirectory}, which would let a pull request weaken them. Unset it, and commit the value as the input's default.`;
  return new CiFailure("Job sets an input of a policy", detail);
}

function policyPaths({ policies, checkout: { top, directory } }: CiJob) {
  return {
    given: [...new Set(policies.map((each) => path.resolve(directory, each)))],
    standard: directoryAndParents(directory, top).map((each) => path.join(each, standardDirectory)),
  };
}

/** Fail if there is a policy directory below the job's directory, where it would be silently ignored. */
export function checkPolicyLocations(job: CiJob, roots: readonly string[]): void {
  const { directory } = job.checkout;
  const { given } = policyPaths(job);
  const ignored = roots
    .flatMap((root) => directoryAndParents(root, directory).slice(1))
    .map((each) => path.join(each, standardDirectory))
    .find((each) => existsSync(each) && !given.includes(each));
  if (ignored === undefined) return;
  const name = path.relative(directory, ignored);
  const detail = `${name} is not read, because it is below the job's directory. To check all roots with it, move it to ${standardDirectory} or add -policy=${name}. Otherwise give its roots a job of their own.`;
  throw new CiFailure("Policies would be ignored", detail);
}

/** `directory` and its parent directories, up to `top`. */
function directoryAndParents(directory: string, top: string): readonly string[] {
  return directory.length <= top.length ? [top] : [...directoryAndParents(path.dirname(directory), top), directory];
}

function policyNotCommittedError(name: string): CiFailure {
  const detail = `The base branch has no ${name}, and a pull request cannot bring its own policies. Merge them before you add -policy, or move them to ${standardDirectory}, which needs no option.`;
  return new CiFailure("Policies are not on the base branch", detail);
}
