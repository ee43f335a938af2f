import type { Dialect } from "./dialect.js";
import { hasOwnFeature } from "./dialect-features.js";

/**
 * Whether `s3` chooses its object and its credentials as Terraform 1.5 does. The release in a state must not decide that,
 * because the state is found with them.
 */
export function isPinnedToOlderS3(dialect: Dialect): boolean {
  return hasOwnFeature(dialect, "s3OlderSdk") && dialect.isUnpinned !== true;
}

/** Mark a release that only a state, a plan or another root names. `allowed` is the one that committed files select. */
export function markUnpinned(inferred: Dialect, allowed: Dialect): Dialect {
  return isPinnedToOlderS3(inferred) && !isPinnedToOlderS3(allowed) ? { ...inferred, isUnpinned: true } : inferred;
}
