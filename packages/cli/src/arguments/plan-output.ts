import path from "node:path";
import { splitWords } from "@landform/system";
import { takeFlags } from "./flags.js";

/**
 * The file that a `plan` command line is meant to write, relative to the directory that the program was started in.
 * This also reads command lines that are invalid, because their failure must not leave an older plan in that file.
 */
export function intendedPlanFile(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  const general = wordsOf(env.TF_CLI_ARGS);
  // Without a typed command, the environment may name it.
  const words = commandIndex(argv) === -1 ? [...general, ...argv] : argv;
  const at = commandIndex(words);
  if (words[at] !== "plan") return undefined;
  const before = words.slice(0, at);
  const args = [...before, ...wordsOf(env.TF_CLI_ARGS_plan), ...general, ...words.slice(at + 1)];
  if (args.some((word) => /^--?(help|h)$/.test(word)) || before.some((word) => /^--?(version|v)$/.test(word)))
    return undefined;
  const file = takeFlags(args, ["out"]).taken.at(-1)?.value;
  const directory = takeFlags(before, ["chdir"]).taken[0]?.value;
  if (!file) return undefined;
  // `path.join` would resolve ".." before symbolic links.
  return !directory || path.isAbsolute(file) ? file : `${directory}${path.sep}${file}`;
}

/** A global option that lacks its equals sign is an error, but its value is still not the command. */
function commandIndex(words: readonly string[]): number {
  const isValue = (index: number): boolean => /^--?(chdir|dialect|out)$/.test(words[index - 1] ?? "");
  return words.findIndex((word, index) => !word.startsWith("-") && !isValue(index));
}

/** Text with an unclosed quote is split at blanks, without its quotes. */
function wordsOf(text = ""): readonly string[] {
  return splitWords(text) ?? text.replaceAll(/["']/g, "").match(/\S+/g) ?? [];
}
