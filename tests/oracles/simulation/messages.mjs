// Reads what the commands have printed.
import { ownersIn } from "./owners.mjs";

const ownersInMatches = (output, pattern) => (output.match(pattern) ?? []).flatMap(ownersIn);

/** The owners whose objects a printed plan destroys. */
export const plannedLosses = ({ output }) => ownersInMatches(output, /# \S+ .*be (replaced|destroyed)/g);

export const conditionalReplacements = ({ output }) =>
  ownersInMatches(output, /# \S+ must be replaced(?=\n(.*# \(.*\n)*.*# \(only if)/g);

export const hasDeferred = ({ output }) => /deferred|round \d/i.test(output);

/** The addresses for which a diagnostic advises -replace. */
export function advisedReplacements({ output }) {
  const flags = output.replaceAll("\\", "").matchAll(/-replace=['"]?([\w.]*\w(\[[^\]]+\])?)/g);
  return [...new Set([...flags].map(([, address]) => address))].filter((address) => ownersIn(address).length > 0);
}

/** The lifecycle rule that a diagnostic advises for an object in use. */
export const advisedRule = ({ output }) => /lifecycle ".*" \{.*\}/.exec(output)?.[0];

/** The addresses that an apply refuses to create, because a killed run may have created them. */
export function possiblyCreated({ output }) {
  const [, detail = ""] = output.replace(/^\[\.\] ?/gm, "").split("Error: Objects may already exist");
  // What follows the list, such as the JSON of a saved plan, names other objects too.
  const [list] = detail.split("No infrastructure was changed");
  const addresses = list.match(/(?:module\.\w+\.)?(?:cloud|inner)_\w+\.\w+(?:\[[^\]]+\])?/g) ?? [];
  return [...new Set(addresses.map((address) => address.replaceAll("\\", "")))];
}

/** The owners that the closing read lists as gone or emptied. */
export const namedLosses = ({ output }) =>
  ["Objects were lost with a replaced object", "Objects differ after a replacement"].flatMap((summary) =>
    listedIn(output, summary),
  );
export const namedIneffectiveUpdates = ({ output }) => listedIn(output, "Update did not take effect");

/** The owners that any of these reports, or that of a deletion with a shared object, lists as wrong. */
export const namedFaults = (apply) => [
  ...namedLosses(apply),
  ...namedIneffectiveUpdates(apply),
  ...listedIn(apply.output, "Deletion removed an object that is still declared(?=\n\nAn earlier apply)"),
  ...ownersInMatches(apply.output, /\S+ (no longer exists|has lost its "\w+") after /g),
];

/** These diagnostics list their objects in their second paragraph. -all starts each line with the root. */
function listedIn(output, summary) {
  const details = output
    .replace(/^\[\.\] ?/gm, "")
    .split(new RegExp(`(?:Warning|Error): ${summary}\n\n`))
    .slice(1);
  return details.flatMap((detail) => ownersIn(detail.split("\n\n")[1]));
}
