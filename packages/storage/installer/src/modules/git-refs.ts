import path from "node:path";
import { type ProcessEnvironment, runProgram } from "@landform/system";
import { withTemporaryDirectory } from "../temporary-directory.js";
import { type FetchProblem, fetchProblem, isFetchProblem } from "./fetch-problem.js";
import { repositoryOf, withGitEnvironment } from "./git-getter.js";
import { formatPackageUrl, parameterOf, parsePackageAddress, publicAddress, withoutParameters } from "./package-url.js";
import { findProgram } from "./run-program.js";

/** The names in a Git repository. */
export interface RemoteRefs {
  /** The commit of each tag. */
  readonly tags: ReadonlyMap<string, string>;
  readonly branches: ReadonlySet<string>;
}

/** The `ref` in a package's address. Empty without one, and undefined if the package is not in Git. */
export function gitRefOf(address: string): string | undefined {
  const parsed = parsePackageAddress(address);
  return parsed?.kind === "git" ? parameterOf(parsed.url, "ref") : undefined;
}

/** The address that all revisions of a repository share. */
export function withoutRef(address: string): string {
  const parsed = parsePackageAddress(address);
  return parsed ? `${parsed.kind}::${formatPackageUrl(withoutParameters(parsed.url, "ref", "depth"))}` : address;
}

/** Ask a repository for its tags and branches, without cloning it. */
export async function listRemoteRefs(
  address: string,
  env: ProcessEnvironment,
  signal?: AbortSignal,
): Promise<RemoteRefs | FetchProblem> {
  const refs = await askForRefs(["ls-remote", "--tags", "--heads"], address, env, signal);
  if (isFetchProblem(refs)) return refs;
  const below = (prefix: string): ReadonlyMap<string, string> =>
    new Map(
      [...refs].flatMap(([name, commit]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), commit]] : [])),
    );
  return { tags: below("refs/tags/"), branches: new Set(below("refs/heads/").keys()) };
}

/** The commit of `HEAD` and of each full name. Git's first protocol lists them in one request, where the second needs two. */
export function listAllRefs(
  address: string,
  env: ProcessEnvironment,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, string> | FetchProblem> {
  return askForRefs(["-c", "protocol.version=0", "ls-remote"], address, env, signal);
}

async function askForRefs(
  command: readonly string[],
  address: string,
  env: ProcessEnvironment,
  signal: AbortSignal | undefined,
): Promise<ReadonlyMap<string, string> | FetchProblem> {
  const git = await findProgram("git", env);
  if (git === undefined) return fetchProblem("git must be available and on the PATH");
  const url = parsePackageAddress(address)?.url;
  if (url === undefined) return fetchProblem(`invalid source string: ${publicAddress(address)}`);
  const argv = [...command, "--", repositoryOf(url)];
  const result = await withTemporaryDirectory((directory) =>
    withGitEnvironment(url, path.join(directory, "key"), env, async (own) => {
      const options = { env: own, signal, mayPrompt: true };
      // The user's settings under `includeIf "gitdir:..."` apply only inside a repository, so that is tried first.
      const inside = await runProgram(git, argv, options);
      if (inside.kind === "notStarted" || inside.failure === undefined || signal?.aborted) return inside;
      // A clone ignores the repository's own settings, such as a job's token that the server refuses.
      // Git works without a repository if it is given a directory that is none.
      const outside = await runProgram(git, [`--git-dir=${directory}`, ...argv], options);
      return outside.kind !== "notStarted" && outside.failure === undefined ? outside : inside;
    }),
  );
  if (isFetchProblem(result)) return result;
  if (result.kind === "notStarted") return fetchProblem(`error running ${git}: ${result.message}`);
  if (result.failure === undefined) return parseRefs(result.stdout);
  return fetchProblem(`git exited with ${result.exitCode}: ${result.stderr}`);
}

function parseRefs(text: string): ReadonlyMap<string, string> {
  // An annotated tag has a second line, which ends in `^{}` and has the commit.
  return new Map([...text.matchAll(/^(\w+)\t([^\s^]+)/gm)].map(([, commit = "", name = ""]) => [name, commit]));
}
