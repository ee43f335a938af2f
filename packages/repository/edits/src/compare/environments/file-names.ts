// Pairs files and workspaces by name. A path such as `../vars/prod/app.tfvars` is reduced to its steps that can name an
// environment, here `prod`.

import path from "node:path";

/** A backend or variable file. `steps` is empty for one that all environments of its root share. */
export interface NamedFile {
  readonly file: string;
  readonly steps: readonly string[];
}

/** The words that say what a file is, and not whose. */
const genericWord =
  /^(?:(?:tf)?backends?|(?:tf)?vars?|variables|values|inputs|conf|configs?|cfg|hcl|json|(?:tf)?states?|remote|terraform|tf|tofu|auto|envs?|environments?|workspaces?|s3|azurerm|gcs)$/;

/** These usually mark a file that all environments get, but an environment can have such a name too. */
export const sharingWords: readonly string[] = ["common", "global", "globals", "shared"];

/**
 * Name the files of one kind of the root in `directory`, which has these `environments`. A part of a path that is
 * exactly the name of one of the `workspaces` keeps all its words. All paths are absolute.
 */
export function nameFiles(
  files: readonly string[],
  directory: string,
  top: string,
  environments: readonly string[] = [],
  workspaces: readonly string[] = [],
): readonly NamedFile[] {
  const ofRoot = wordsOfPath(path.relative(top, directory));
  const unused = sharingWords.filter((word) => !environments.includes(word));
  const named = files.map((file) => {
    const relative = path.relative(directory, file);
    const steps = stepsOf(relative, [...ofRoot, ...sharingWords], workspaces);
    return { file, steps: steps.length > 0 ? steps : stepsOf(relative, [...ofRoot, ...unused]) };
  });
  if (named.every(({ steps }) => steps.length === 0)) return named;
  // Beside `prod.tfvars`, the `test.tfvars` of the root `test-runner` is an environment's too.
  return named.map((each) =>
    each.steps.length > 0 ? each : { ...each, steps: stepsOf(path.relative(directory, each.file)) },
  );
}

/** The name of a variable file without its extension. */
export function stemOf(file: string): string {
  return path.basename(file).replace(/\.tfvars(?:\.json)?$/, "");
}

/** The words of a path that can name an environment or a root. */
export function wordsOfPath(relative: string): readonly string[] {
  return stepsOf(relative).flatMap((step) => step.split("-"));
}

/** The names by which files refer to a workspace. */
export function namesOfWorkspace(workspace: string): readonly string[] {
  return [stepsOf(workspace).join("-") || workspace];
}

/** Group the backend files that have one name. Steps that all of them start with, such as `settings`, are no part of it. */
export function groupByName(files: readonly NamedFile[]): ReadonlyMap<string, readonly NamedFile[]> {
  const isCommon = (at: number): boolean =>
    files.every(({ steps }) => at < steps.length - 1 && steps[at] === files[0]?.steps[at]);
  let start = 0;
  while (files.length > 0 && isCommon(start)) start++;
  const groups = new Map<string, readonly NamedFile[]>();
  for (const each of files) {
    const steps = each.steps.slice(start);
    groups.set(steps.join("-"), [...(groups.get(steps.join("-")) ?? []), { ...each, steps }]);
  }
  return groups;
}

/**
 * The files that are named after one of the `own` names of an environment, and after none that only `others` have. The more
 * specific come last.
 */
export function filesNamedAfter(
  files: readonly NamedFile[],
  own: readonly string[],
  others: readonly string[],
): readonly string[] {
  const isOwn = ({ steps }: NamedFile): boolean => {
    const names = [...steps, ...steps.map((_, at) => steps.slice(at).join("-"))];
    return (
      names.some((name) => own.includes(name)) && names.every((name) => own.includes(name) || !others.includes(name))
    );
  };
  const lengthOf = ({ steps }: NamedFile): number => steps.join("-").split("-").length;
  return files
    .filter(isOwn)
    .toSorted((a, b) => lengthOf(a) - lengthOf(b))
    .map(({ file }) => file);
}

/**
 * The files that have one of the `names` among their words, as `prod-eu.tfvars` has `prod`. It does not count as a part of
 * one of the `others`, such as `pre-prod`.
 */
export function filesMentioning(
  files: readonly NamedFile[],
  names: readonly string[],
  others: readonly string[],
): readonly string[] {
  const has = (text: string, name: string): boolean => `-${text}-`.includes(`-${name}-`);
  return files.flatMap(({ file, steps }) => {
    const text = steps.join("-");
    const isOfOther = (name: string): boolean => others.some((other) => has(text, other) && has(other, name));
    return names.some((name) => has(text, name) && !isOfOther(name)) ? file : [];
  });
}

function stepsOf(relative: string, ignored = sharingWords, workspaces: readonly string[] = []): readonly string[] {
  const isTelling = (word: string): boolean => word !== "" && !genericWord.test(word) && !ignored.includes(word);
  const reduce = (step: string): string => step.toLowerCase().split(/[-_]/).filter(isTelling).join("-");
  return relative
    .split(/[\\/.]/)
    .flatMap((step) => (workspaces.includes(step) ? namesOfWorkspace(step) : reduce(step)))
    .filter((step) => step !== "");
}
