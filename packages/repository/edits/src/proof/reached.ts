import path from "node:path";
import { abridge } from "@landform/diagnostics";
import type { RootBlock } from "@landform/repository";
import { withSlashes } from "@landform/system";

/** An environment that an edit changes, or may change. */
export interface Reached {
  readonly name: string;
  /** Why that is not certain, worded to follow "because". */
  readonly doubt?: string | undefined;
  /** The blocks that would settle the doubt. */
  readonly rootBlocks?: readonly RootBlock[] | undefined;
  /** The environment variable, such as `STAGE`, whose other values this stands for. */
  readonly variable?: string | undefined;
  /** Set if this stands for any environment, because the picture does not explain the command's own one. */
  readonly isUnexplained?: boolean;
}

/** Keep one entry for each name, and prefer a certain one. */
export function withoutRepeats(all: readonly Reached[]): readonly Reached[] {
  return [...Map.groupBy(all, ({ name }) => name).values()].flatMap(
    (alike) => alike.find(({ doubt }) => doubt === undefined) ?? alike.slice(0, 1),
  );
}

export function namesOf(reached: readonly Reached[]): readonly string[] {
  return reached.map(({ name }) => name);
}

/** One sentence for each of the first reasons for doubt. `subject` is what may change them, such as "An edit here". */
export function doubtSentences(subject: string, reached: readonly Reached[]): readonly string[] {
  const doubtful = reached.filter(({ doubt }) => doubt !== undefined);
  return [...Map.groupBy(doubtful, ({ doubt }) => doubt)]
    .slice(0, 3)
    .map(([doubt, alike]) => `${subject} may also change ${abridge(namesOf(alike), 3).join(", ")}, because ${doubt}.`);
}

/** The blocks that would settle the doubts, with one text for each roots file. */
export function settlingBlocks(reached: readonly Pick<Reached, "rootBlocks">[]): readonly RootBlock[] {
  const all = reached.flatMap(({ rootBlocks = [] }) => rootBlocks);
  return Array.from(
    Map.groupBy(all, ({ file }) => file),
    ([file, blocks]) => ({ file, text: [...new Set(blocks.map(({ text }) => text))].join("\n") }),
  );
}

/** The lines of a message that show these blocks. */
export function rootBlockLines(blocks: readonly RootBlock[]): readonly string[] {
  return blocks.flatMap(({ file, text }) => [
    `So that this can be checked, add this to ${withSlashes(path.relative(".", file))}, and correct its values:`,
    ...text.split("\n").map((line) => `  ${line}`),
  ]);
}

/** The paragraphs that follow a diagnostic's detail. Empty if nothing is in doubt. */
export function doubtParagraphs(subject: string, reached: readonly Reached[]): readonly string[] {
  const paragraphs = [doubtSentences(subject, reached).join(" "), rootBlockLines(settlingBlocks(reached)).join("\n")];
  return paragraphs.filter((text) => text !== "");
}
