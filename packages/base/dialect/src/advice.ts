// Spells the commands that messages suggest, so that they can be pasted where the user typed the last one.
import type { CommandTarget, Dialect } from "./dialect.js";

/** The start of a command that reaches `target`, such as `landform -root=@dev`. */
export function commandFor({ chdir = ".", root }: CommandTarget = {}, program = "landform"): string {
  const words = [program];
  if (chdir !== "." && chdir !== "") words.push(`-chdir=${shellWord(chdir)}`);
  if (root !== undefined) words.push(`-root=${shellWord(root.replace(/^\.@/, "@"))}`);
  return words.join(" ");
}

/** `commandFor` the environment of a run, under the name that the program was started with. */
export function commandOf(dialect: Dialect): string {
  return commandFor(dialect.target, dialect.command ?? dialect.name);
}

const originals = new WeakMap<object, Dialect>();

/** A copy of `dialect` whose advice reaches `target`. */
export function withTarget(dialect: Dialect, target: CommandTarget | undefined): Dialect {
  if (target === undefined) return dialect;
  const copy = { ...dialect, target };
  originals.set(copy, originals.get(dialect) ?? dialect);
  return copy;
}

/** Whether `a` and `b` are one object apart from `withTarget`, for caches that all roots share. */
export function isSameDialect(a: object | undefined, b: object | undefined): boolean {
  if (a === b) return true;
  return a !== undefined && b !== undefined && (originals.get(a) ?? a) === (originals.get(b) ?? b);
}

/** Quote `text` for a POSIX shell, if it has special characters. */
export function shellWord(text: string): string {
  return /^[\w.:/@%+=,-]+$/.test(text) ? text : quotedWord(text);
}

/** `text` in a shell's single quotes, whether or not it needs them. */
export function quotedWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
