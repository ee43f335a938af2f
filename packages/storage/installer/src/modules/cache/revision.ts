import type { ProcessEnvironment } from "@landform/system";
import { isFetchProblem } from "../fetch-problem.js";
import type { Checkout } from "../git-checkout.js";
import { depthOf } from "../git-getter.js";
import { listAllRefs } from "../git-refs.js";
import { type PackageUrl, parameterOf, parsePackageAddress } from "../package-url.js";
import { type CacheMiss, cacheMiss, notCached } from "./cache-miss.js";

/** What a download has given, as far as its server can confirm that later. */
export interface Revision {
  readonly checkout?: Checkout | undefined;
  /** Of an archive that came over HTTP. */
  readonly etag?: string | undefined;
}

export interface RevisionOptions {
  readonly env: ProcessEnvironment;
  readonly signal: AbortSignal | undefined;
}

/** Where a package is downloaded from. */
export interface Remote {
  readonly address: string;
  /** Ask the server of an archive whether it still has this entity tag. */
  readonly hasEtag: (etag: string) => Promise<boolean>;
}

/**
 * What a download of `address` would give now: a commit, or without one the same as `last`. It is a miss if only the download
 * can tell. An address that has never been downloaded costs no request.
 */
export async function revisionOf(
  { address, hasEtag }: Remote,
  last: Revision | undefined,
  options: RevisionOptions,
): Promise<Revision | CacheMiss> {
  const parsed = parsePackageAddress(address);
  if (parsed === undefined) return cacheMiss("its address is not valid");
  const hasChecksum = /^(?!file:)./.test(parameterOf(parsed.url, "checksum"));
  if (last !== undefined && hasChecksum) return {};
  if (last?.etag !== undefined)
    return (await hasEtag(last.etag)) ? {} : cacheMiss("the server did not confirm its ETag");
  const commit = parsed.kind === "git" ? commitIn(parsed.url, last) : undefined;
  if (commit !== undefined) return { checkout: { commit, isBranch: false } };
  if (last === undefined) return notCached("this address");
  if (parsed.kind !== "git" || last.checkout === undefined)
    return cacheMiss("it has no lock, checksum, ETag or Git ref that shows whether it has changed");
  return resolveRef(address, parameterOf(parsed.url, "ref"), options);
}

/** The commit that `ref` spells out, or that it has abbreviated before. With `depth`, Git takes every `ref` for a name. */
function commitIn(url: PackageUrl, last: Revision | undefined): string | undefined {
  const ref = parameterOf(url, "ref").toLowerCase();
  if (depthOf(url) > 0 || !/^[0-9a-f]{7,64}$/.test(ref)) return undefined;
  if (last?.checkout?.commit.startsWith(ref)) return last.checkout.commit;
  return ref.length === 40 ? ref : undefined;
}

/** A name that is both a tag and a branch is left to the clone. */
async function resolveRef(
  address: string,
  ref: string,
  { env, signal }: RevisionOptions,
): Promise<Revision | CacheMiss> {
  const refs = await listAllRefs(address, env, signal);
  if (isFetchProblem(refs)) return cacheMiss("git ls-remote failed, also outside any repository");
  const names = ref === "" ? ["HEAD"] : [ref, `refs/${ref}`, `refs/tags/${ref}`, `refs/heads/${ref}`];
  const [match, other] = [...refs].filter(([name]) => names.includes(name));
  if (match === undefined) return cacheMiss("the repository does not list that ref");
  if (other !== undefined) return cacheMiss("the repository has several refs of that name");
  const [name, commit] = match;
  return { checkout: { commit, isBranch: !name.startsWith("refs/tags/") } };
}
