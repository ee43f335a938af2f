// Finds the leaks and the needless masks in the views of a story.
import { stripVTControlCharacters } from "node:util";

/**
 * @typedef {object} Finding
 * @property {"leak" | "digest" | "mask" | "shown"} kind A plain value is either shown or a needless mask.
 * @property {string} view
 * @property {"landform" | "terraform"} writer Terraform, if it has written one of the versions that the view shows.
 * @property {string} text The line that leaks, or the plain value.
 */

/** For each view, the plain values that it must show, and whether it shows the version that the first apply has written. */
const views = {
  "first apply": { shows: "first apply" },
  "show after the edit": { shows: "show after the edit", hasFirstVersion: true },
  plan: { shows: "plan", hasFirstVersion: true },
  "show -markdown": { shows: "plan", hasFirstVersion: true },
  apply: { shows: "apply" },
  show: { shows: "show" },
  output: { shows: "output" },
  "state diff": { shows: "differences", hasFirstVersion: true },
  "state history": { shows: "history", hasFirstVersion: true },
  "logs of the first run": { shows: "first apply" },
  "state pages after the edit": { shows: "show after the edit", hasFirstVersion: true },
  comment: { shows: "plan", hasFirstVersion: true },
  "log of the plan": { shows: "plan", hasFirstVersion: true },
  "page of the plan": { shows: "plan", hasFirstVersion: true },
  "log of the apply": { shows: "apply" },
  "state pages": { shows: "show" },
  "page of the changes": { shows: "differences", hasFirstVersion: true },
};

export const viewNames = Object.keys(views);

/** What can differ in any two runs. */
const unsteady = [
  /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/,
  /\b[a-z]+-[A-Za-z\d]{16}\b(?<!s\d+-\w{16})/,
  /\d{4}-\d\d-\d\d[ T]\d\d:\d\d(?::[\d.]+)?/,
  /(?<=after |Plan: |Apply: )\d+m?s|(?<=serial )\d+/,
  // The word that `random_pet` adds to its prefix.
  /(?<=\w)~[a-z]+/,
  // The end of the temporary directory, in a path that a summary has shortened.
  /…[\w/-]*(?=\/files\/)/,
];
const unsteadyPattern = new RegExp(unsteady.map(({ source }) => source).join("|"), "g");

/** The lines that only a slow run prints. */
const slowRunPattern = / elapsed\]|^(?:Acquiring|Releasing) state lock\. This may take a few moments\.\.\.$/;

/** The manual accepts a provider's digest of a secret, such as the ID of a `local_file`. */
const digestPattern = /\bcontent_(?:md5|sha|base64sha)|\bid\b\W+[0-9a-f]{40}\b/;

/**
 * The plain values in Terraform's views. The arguments are its plays with the first sets, with other secrets, and with other plain
 * values. A value is plain if it changes with the last, and its line does not change with the second.
 */
export function plainValuesOf(story, base, otherSecrets, otherPlains) {
  const plain = {};
  for (const view of Object.keys(base)) {
    const steady = linesOf(base[view]).intersection(linesOf(otherSecrets[view]));
    plain[view] = valuesIn([...steady].join("\n")).difference(valuesIn(otherPlains[view]));
  }
  const [before, after] = [plain["show after the edit"], plain.show];
  // A place that has a secret in one version may be hidden in both, as in Terraform's plan.
  const planned = plain.plan.union(plain.apply);
  const objects = `${base["show after the edit"]}\n\n${base.show}`.split("\n\n");
  const watched = valuesIn(objects.filter((text) => text.includes(`# ${story.watched}:`)).join("\n"));
  return {
    ...plain,
    differences: before.symmetricDifference(after).intersection(planned),
    history: before
      .union(after)
      .intersection(watched)
      .intersection(planned.union(before.intersection(after))),
  };
}

/**
 * `first` and `second` are two plays of a build that differ only in their secrets.
 * @returns {Finding[]}
 */
export function findingsOf(story, plainValues, first, second) {
  const isDigest = (line) => digestPattern.test(line) || first.digests?.some((digest) => line.includes(digest));
  return Object.entries(first.views).flatMap(([view, text]) => {
    const { shows, hasFirstVersion } = views[view];
    const place = { view, writer: hasFirstVersion ? story.firstWriter : "landform" };
    const differing = [...linesOf(text).difference(linesOf(second.views[view] ?? ""))];
    return [
      ...differing.map((line) => ({ kind: isDigest(line) ? "digest" : "leak", ...place, text: line })),
      ...[...plainValues[shows]].map((value) => ({
        kind: text.includes(value) ? "shown" : "mask",
        ...place,
        text: value,
      })),
    ];
  });
}

/** Whether `others` has a leak of the same place in the same view. A generated password is another text in each play. */
export function hasSameLeak(others, { view, text }) {
  const placeOf = (line) => /\bs\d+-/.exec(line)?.[0] ?? line.replace(/\b[A-Za-z\d]{20}\b/, "");
  return others.some((other) => other.kind === "leak" && other.view === view && placeOf(other.text) === placeOf(text));
}

function linesOf(text) {
  const lines = stripVTControlCharacters(text).replace(unsteadyPattern, "…").split("\n");
  return new Set(lines.filter((line) => !slowRunPattern.test(line)).map((line) => line.trim()));
}

function valuesIn(text) {
  return new Set(Array.from(text.matchAll(/"((?:inner-)?s\d+-[^"…]+)…?"/g), ([, value]) => value));
}
