import { type PackageUrl, parameterOf, parsePackageAddress } from "../package-url.js";

/** Why the cache cannot give a package. */
export interface CacheMiss {
  readonly kind: "cacheMiss";
  /** For the debug log. It never quotes Git or a server, whose messages can repeat a credential. */
  readonly reason: string;
}

export function cacheMiss(reason: string): CacheMiss {
  return { kind: "cacheMiss", reason };
}

/** Users with other settings have other entries, so the cache may well hold `what` for one of them. */
export function notCached(what: string): CacheMiss {
  return cacheMiss(`${what} is not cached for this umask and these Git settings`);
}

export function isCacheMiss(result: object): result is CacheMiss {
  return "kind" in result && result.kind === "cacheMiss";
}

/** A package's name for the log, without its user and query. Outside Git, a path can hold a token too. */
export function loggedName(address: string): string {
  const parsed = parsePackageAddress(address);
  if (parsed === undefined) return "a package";
  const place = hostAndPath(parsed.url);
  if (parsed.kind !== "git") return `a package of ${place.replace(/\/.*/s, "")}`;
  const ref = parameterOf(parsed.url, "ref");
  return ref === "" ? place : `${place} at ${ref}`;
}

function hostAndPath({ location }: PackageUrl): string {
  return location.replace(/^(?:.*@|\/\/)/s, "");
}
