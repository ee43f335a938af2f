import { quoted } from "@landform/diagnostics";
import { schemaOf } from "./add-changes.js";
import type { PlanToCheck } from "./plan-to-check.js";
import { misspelledName } from "./strict-members.js";

const listsNames = /(?:\bObject\.(?:entries|keys)\(|\bfor\s*\(\w+ \w+ in )[\w.?!]*\b(?:after|before)\b(?![.[?])/;
const soughtName = /(?:(?<![\w.])\w+\s*[!=]==?\s*|\bcase |\.has\()"(\w+)"/g;

/** A policy that lists the attributes compares plain strings, which nothing watches. `code` has only double quotes. */
export function misspelledListedNames(code: string, subject: PlanToCheck): readonly string[] {
  if (!listsNames.test(code)) return [];
  const schemas = new Set(subject.plan.changes.flatMap((change) => schemaOf(subject, change) ?? []));
  const names = new Set(
    [...schemas].flatMap(({ attributes, blockTypes }) => [...attributes.keys(), ...blockTypes.keys()]),
  );
  return Array.from(code.matchAll(soughtName), ([, name = ""]) => name).flatMap((name) => {
    // A word with capitals is the key of a tag, or a name that an adapter has made.
    const meant = names.has(name) || /[A-Z]/.test(name) ? undefined : misspelledName(name, names);
    return meant === undefined
      ? []
      : `A policy looks for ${quoted(name)} among the attributes, but no change has it. Did you mean ${quoted(meant)}?`;
  });
}
