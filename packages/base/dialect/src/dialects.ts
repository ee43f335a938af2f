import type { Dialect, DialectName, Language, Tool } from "./dialect.js";
import { compareReleases, describeSeries, findRelease, releaseOf } from "./releases.js";

/** The usual release of each tool, and two more. `dialectNamed` finds any other. */
export const dialects: Readonly<Record<Tool | "terraform-1.15" | "terraform-1.16", Dialect>> = {
  terraform: releaseOf("terraform", "1.11.4"),
  "terraform-1.15": releaseOf("terraform", "1.15.5"),
  "terraform-1.16": releaseOf("terraform", "1.16.0"),
  tofu: releaseOf("tofu", "1.12.6"),
};

/** The newest release of each tool that has been compared with its binary. It is used where nothing names a release. */
export const newestCompared: Readonly<Record<Tool, Dialect>> = {
  terraform: /* @__PURE__ */ releaseOf("terraform", "1.15.5"),
  tofu: /* @__PURE__ */ releaseOf("tofu", "1.12.6"),
};

/**
 * The release that a team most likely uses, of some releases of one tool in ascending order: the newest one up to
 * `newestCompared`. If all are later, it is the last one of their first series.
 */
export function likeliestRelease(releases: readonly Dialect[]): Dialect | undefined {
  const seriesOf = (release: Dialect | undefined) => release?.version.split(".")[1];
  return (
    releases.findLast(({ name, version }) => compareReleases(version, newestCompared[name].version) <= 0) ??
    releases.findLast((release) => seriesOf(release) === seriesOf(releases[0]))
  );
}

/** The dialect for a name such as `tofu`, `terraform-1.14` or `terraform-1.14.0`. Undefined if there is none. */
export function dialectNamed(name: string): Dialect | undefined {
  if (name === "terraform" || name === "tofu") return dialects[name];
  const tool = toolOf(name);
  const found = name.startsWith(`${tool}-`) ? findRelease(tool, name.slice(tool.length + 1)) : undefined;
  return Object.values(dialects).find((each) => each.name === found?.name && each.version === found.version) ?? found;
}

/** The shortest name that `dialectNamed` resolves to this release. */
export function nameOf({ name, version }: Pick<Dialect, "name" | "version">): DialectName {
  if (version === dialects[name].version) return name;
  let known = names[name].get(version);
  if (known === undefined) {
    const [, minor, patch] = version.split(".");
    known = findRelease(name, `1.${minor}`)?.version === version ? `${name}-1.${minor}` : `${name}-1.${minor}.${patch}`;
    names[name].set(version, known);
  }
  return known;
}

const names: Readonly<Record<Tool, Map<string, DialectName>>> = { terraform: new Map(), tofu: new Map() };

/** The dialect in the form that `hcl` and the built-in functions take. A lower bound ends in "+". */
export function languageOf(dialect: Pick<Dialect, "name" | "version" | "isLowerBound">): Language {
  return dialect.isLowerBound === true ? `${dialect.name}-1.${dialect.version.slice("1.".length)}+` : nameOf(dialect);
}

/** `language` as exactly its release, which accepts nothing of later ones. */
export function withoutLowerBound(language: Language): Language {
  return language.endsWith("+") ? `${toolOf(language)}-1.${language.slice(language.indexOf(".") + 1, -1)}` : language;
}

export function toolOf(name: string): Tool {
  return name.startsWith("tofu") ? "tofu" : "terraform";
}

/**
 * What the program calls itself in prose: "landform" under its own name, and otherwise the tool that it stands in for.
 * Summaries of diagnostics, JSON and the lines in docs/reference/stable-output.md use `productName`, because programs parse them.
 */
export function ownNameOf(dialect: Dialect): string {
  return dialect.command ?? dialect.productName;
}

/** Whether an executable with this name is landform itself, and not a link that stands in for another tool. */
export function isOwnName(program: string): boolean {
  return /^landform/i.test(program);
}

/** Says that `name` is no dialect, and which names are. */
export function unknownDialectText(name: string): string {
  return `There is no dialect ${JSON.stringify(name)}. Use terraform or tofu, alone or with a release, such as terraform-1.14.0. landform knows ${describeSeries("terraform")} and ${describeSeries("tofu")}.`;
}
