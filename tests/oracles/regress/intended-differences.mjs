// What this source does worse than a release on purpose.

/** The release that the list is about: 0.11.0. To list a difference from a later one, start a new list under its commit. */
const release = "e6686a11";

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
const differences = [
  {
    family: "postgresql",
    // These are the flags of the apply that follows a failed one.
    pattern:
      /^failure: landform apply -auto-approve -parallelism=1: fails \((?:Objects were lost with a replaced object|Objects differ after a replacement|Update did not take effect): another apply is needed\)$/,
    reason: "An apply exits with 1 until a read confirms each object that an earlier apply has found wrong.",
  },
  {
    family: "postgresql",
    pattern: /^warning: landform plan -detailed-exitcode: Objects are unconfirmed$/,
    reason: "A plan names the objects that an earlier apply has found wrong.",
  },
  // The refusal to repeat a killed create has no entry. No history kills a run, so it would be a fault here.
];
