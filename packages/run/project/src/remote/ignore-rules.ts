import { sep } from "node:path";

export interface IgnoreRule {
  readonly pattern: RegExp;
  /** Written with `!`: it includes again what an earlier rule excludes. */
  readonly isException: boolean;
}

const defaultRules = [
  ".terraform/",
  "!.terraform/modules/",
  ".git/",
  "*.tfstate.copies/",
  "*.tfstate.journal",
  "*.tfstate.journal.*.pending",
  "*.tfstate.backup",
  "*.tfstate.*.backup",
];

/**
 * The default exclusions, followed by the lines of a `.terraformignore` file. Unlike in Git, each path is matched by
 * itself, so only a pattern that ends in `/` covers the contents of a directory, and only a leading `/` anchors one.
 * On Windows a backslash separates directories, and escapes nothing. Throws a `SyntaxError` for an invalid character range.
 */
export function parseIgnoreRules(text: string, separator: string = sep): readonly IgnoreRule[] {
  const lines = text
    .normalize()
    .replaceAll(separator, "/")
    .split("\n")
    .map((line) => line.trim());
  return [...defaultRules, ...lines.filter((line) => line !== "" && !line.startsWith("#"))].map(parseRule);
}

/** With `all`, everything below the path is excluded too and need not be read. `path` is relative; a directory's ends in `/`. */
export function exclusionOf(path: string, rules: readonly IgnoreRule[]): "none" | "itself" | "all" {
  const normalized = path.normalize();
  const index = rules.findLastIndex(({ pattern }) => pattern.test(normalized));
  if (rules[index]?.isException !== false) return "none";
  return rules.slice(index).some(({ isException }) => isException) ? "itself" : "all";
}

/** Whether the last rule that matches `path` is written with `!`. */
export function isIncludedAgain(path: string, rules: readonly IgnoreRule[]): boolean {
  const normalized = path.normalize();
  return rules.findLast(({ pattern }) => pattern.test(normalized))?.isException === true;
}

function parseRule(line: string): IgnoreRule {
  const isException = line.startsWith("!");
  const written = line.slice(isException ? 1 : 0).replace(/\/$/, "/**");
  const glob = written.startsWith("/") ? written.slice(1) : `**/${written}`;
  const source = glob.replace(/\*\*\/?$|\*\*\/?|\[[^\]]+\]|\\.|./gs, (token, offset: number) => {
    if (token.startsWith("**")) return offset + token.length === glob.length ? ".*" : "(?:.*/)?";
    if (token === "*") return "[^/]*";
    if (token === "?") return "[^/]";
    return token.length > 2 ? token : RegExp.escape(token.slice(-1));
  });
  return { pattern: new RegExp(`^${source}$`, "s"), isException };
}
