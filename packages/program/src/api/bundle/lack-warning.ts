import type { LackedFiles, Means } from "./reachable-files.js";
import { isCode } from "./source.js";

/** Why an archive may be incomplete. */
export interface Lacks {
  /** The packages and own files whose code visibly looks for something that the archive may lack, with that if it is known. */
  readonly seekers: readonly (readonly [name: string, sought?: string])[];
  readonly means: readonly Means[];
  /** The files of the project that the archive lacks. */
  readonly files: LackedFiles;
}

const maxNames = 3;

/** The detail of the one warning about missing files. `undefined` if `settled` has all that could miss some. */
export function lackWarning(lacks: Lacks, settled: readonly string[]): string | undefined {
  const seekers = lacks.seekers.filter(([name]) => !settled.includes(name));
  const { all, loose } = lacks.files;
  const means = lacks.means.filter(({ name, isOwn }) => !settled.includes(name) && (isOwn || all.length > 0));
  const modules = means.some(({ runsModules }) => runsModules) ? loose.filter(isCode) : [];
  const likely = [...loose.filter((file) => !isCode(file)), ...modules];
  const files = [likely, all].find((each) => each.length > 0) ?? ["any file that no code names"];
  const names = [...new Set([...seekers.map(([name]) => name), ...means.map(({ name }) => name)])];
  if (names.length === 0) return undefined;

  const labels = seekers.map(([name, sought]) => (sought === undefined ? name : `${name} (for ${sought})`));
  const abilities = means.map(({ name, ability }) => `${name} ${ability}`);
  return [
    seekers.length > 0 ? `${listOf(labels)} may look for files or packages that the archive lacks.` : [],
    means.length > 0 ? `The archive lacks ${firstOf(files)}, which the function may need: ${firstOf(abilities)}.` : [],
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
