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
  const git = await findProgram("git", env);
  if (git === undefined) return fetchProblem("git must be available and on the PATH");
  const url = parsePackageAddress(address)?.url;
  if (url === undefined) return fetchProblem(`invalid source string: ${publicAddress(address)}`);
  const argv = ["ls-remote", "--tags", "--heads", "--", repositoryOf(url)];
  const result = await withTemporaryDirectory((directory) =>
    withGitEnvironment(url, path.join(directory, "key"), env, (own) =>
      runProgram(git, argv, { env: own, signal, mayPrompt: true }),
    ),
  );
  if (isFetchProblem(result)) return result;
  if (result.kind === "notStarted") return fetchProblem(`error running ${git}: ${result.message}`);
  if (result.failure === undefined) return parseRefs(result.stdout);
  return fetchProblem(`git exited with ${result.exitCode}: ${result.stderr}`);
}

function parseRefs(text: string): RemoteRefs {
  const [tags, branches] = [new Map<string, string>(), new Set<string>()];
  // An annotated tag has a second line, which ends in `^{}` and has the commit.
  for (const [, commit = "", kind, name = ""] of text.matchAll(/^(\w+)\trefs\/(tags|heads)\/([^\s^]+)/gm)) {
    if (kind === "tags") tags.set(name, commit);
    else branches.add(name);
  }
  return { tags, branches };
}
