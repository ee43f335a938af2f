import type { Means } from "./reachable-files.js";
import { isCode } from "./source.js";

/** Why an archive may be incomplete. */
export interface Lacks {
  /** The packages and own files whose code visibly looks for something that the archive may lack, with that if it is known. */
  readonly seekers: readonly (readonly [name: string, sought?: string])[];
  readonly means: readonly Means[];
  /** The files of the project that the means most likely reach. */
  readonly files: readonly string[];
}

const maxNames = 3;

/** The detail of the one warning about missing files. `undefined` if `settled` has all that could miss some. */
export function lackWarning(lacks: Lacks, settled: readonly string[]): string | undefined {
  const seekers = lacks.seekers.filter(([name]) => !settled.includes(name));
  const means = lacks.means.filter(({ name }) => !settled.includes(name));
  const data = lacks.files.filter((file) => !isCode(file));
  const files = means.some(({ runsModules }) => runsModules) ? [...data, ...lacks.files.filter(isCode)] : data;
  const names = [...new Set([...seekers.map(([name]) => name), ...means.map(({ name }) => name)])];
  if (names.length === 0) return undefined;

  const labels = seekers.map(([name, sought]) => (sought === undefined ? name : `${name} (for ${sought})`));
  const abilities = firstOf(means.map(({ name, ability }) => `${name} ${ability}`));
  const lacked = files.length > 0 ? firstOf(files) : "the files that no code names";
  return [
    seekers.length > 0 ? `${listOf(labels)} may look for files or packages that the archive lacks.` : [],
    means.length > 0 ? `The archive lacks ${lacked}, which the function may need: ${abilities}.` : [],
    `List what it needs in the option "include". When it has all of that, pass { selfContained: ${names.length > maxNames ? "true" : JSON.stringify(names)} }.`,
  ]
    .flat()
    .join(" ");
}

export function listOf(names: readonly string[]): string {
  return new Intl.ListFormat("en").format(names);
}

function firstOf(names: readonly string[]): string {
  return listOf(names.length > maxNames ? [...names.slice(0, maxNames), `${names.length - maxNames} more`] : names);
}
