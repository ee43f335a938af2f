// What this source does worse than a release on purpose.

/** The release that the list is about: 0.12.0. To list a difference from a later one, start a new list under its commit. */
const release = "541a79672";

/** The list counts only if the old side is its release. `commit` is that side's full ID, if it has one. */
export function intendedDifferencesFrom(commit) {
  return commit?.startsWith(release) ? differences : [];
}

/**
 * `pattern` is matched with the line that `npm run regress` prints, such as "wait: trigger: waits for a person (REASON)".
 * Keep it narrow, so that it hides no other outcome. A wait of the server also needs the `decision` that justifies it.
 * @type {{
 *   family: "postgresql" | "environments" | "server",
 *   decision?: import("./server/decisions.mjs").Decision,
 *   pattern: RegExp,
 *   reason: string,
 * }[]}
 */
const differences = [];
