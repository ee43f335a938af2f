// What this source does worse than a release on purpose.

/** The release that the list is about: 0.8.0. To list a difference from a later one, start a new list under its commit. */
const release = "84d219e5";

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
    family: "environments",
    pattern: /^warning: landform (?:plan|apply) .+: Terraform would plan a change of path\.module$/,
    reason: "The first plan that stores the longer path of a module says so.",
  },
  {
    family: "postgresql",
    pattern:
      /^warning: landform apply .+: Objects (?:were lost with a replaced object|differ after a replacement) \(another apply is needed\)$/,
    reason: "The closing read also reads updated children, and does not call an object lost that still exists.",
  },
  {
    family: "postgresql",
    pattern: /^warning: landform apply .+: Objects were not checked after a replacement \(another apply is needed\)$/,
    reason: "The closing read names the objects that it could not read.",
  },
  {
    family: "server",
    decision: "state edit",
    pattern:
      /^wait: trigger: waits for a person \(.+ has written the state version sv-\w+ since the last approval, and this plan may undo that\.\)$/,
    reason: "A trigger does not undo an edit of the state.",
  },
  {
    family: "server",
    decision: "destroy",
    pattern:
      /^wait: trigger: waits for a person \(run-\w+ has destroyed objects since the last approval, and this plan may create them again\.\)$/,
    reason: "A trigger does not undo a destroy.",
  },
  {
    family: "server",
    decision: "other inputs",
    pattern:
      /^wait: trigger: waits for a person \(run-\w+ has applied other files or variables than the approved ones, and nobody has approved all of them\.\)$/,
    reason: "A refresh-only apply of other inputs stops a trigger, as a targeted one does.",
  },
  {
    family: "server",
    decision: "plan after failure",
    pattern:
      /^wait: trigger: waits for a person \(The last apply has failed, and run-\w+ has planned something else since\. [^()]+\)$/,
    reason: "A trigger does not repeat a failed change that may have been reverted.",
  },
  {
    family: "server",
    decision: "declined variable",
    pattern:
      /^wait: trigger: waits for a person \(run-\w+ was declined after a change of tier, and this plan has the same change\.\)$/,
    reason: "A trigger does not apply the value of a variable with which a plan was declined.",
  },
];
