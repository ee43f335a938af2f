import { escapeControls, escapeLine, plain, type TextStyle } from "@landform/diagnostics";
import { escapeHtml } from "../review/escape-html.js";
import { counted } from "../review/totals.js";

/** `text` as a code span, in which neither Markdown nor a code host's mentions and links have any effect. */
export function code(text: string): string {
  const line = escapeLine(text);
  const ticks = "`".repeat(longestBackticks(line) + 1);
  return line.includes("`") ? `${ticks} ${line} ${ticks}` : `${ticks}${line}${ticks}`;
}

/** Like `code`, for one line of text inside HTML. */
export function codeTag(text: string): string {
  return `<code>${escapeHtml(text)}</code>`;
}

const ordinaryWord = /^[\p{L}\p{N}]+(?:[',-][\p{L}\p{N}]+)*$/u;
/** Code hosts link `GH-12`, the keys of issue trackers and the IDs of commits. */
const reference = /[A-Z]-\d|^gh-\d|^[\da-f]{7,}$/;

/** A command of ours in quotes is one token. */
const tokens = /"landform [^"\n]*"[).,;:]{0,3}(?!\S)|\S+/g;
const quotedCommand = /^"(landform .*)"$/;

/** `text` as one line of prose. Anything but an ordinary word becomes a code span: escapes would not stop an `@mention`. */
export function prose(text: string): string {
  return (text.match(tokens) ?? [])
    .map((token) => {
      const [, opening = "", word = "", closing = ""] = /^(\(?)(.*?)([).,;:]{0,3})$/s.exec(token) ?? [];
      return word === "" || (ordinaryWord.test(word) && !reference.test(word))
        ? token
        : `${opening}${code(word.replace(quotedCommand, "$1"))}${closing}`;
    })
    .join(" ");
}

/** A collapsed `diff` code block. `title` is HTML. */
export function collapsedDiff(title: string, diff: string): string {
  const fence = "`".repeat(Math.max(3, longestBackticks(diff) + 1));
  return `<details><summary>${title}</summary>\n\n${fence}diff\n${diff}\n${fence}\n\n</details>`;
}

/** Values cannot contain this character, so a line of a value that starts with `-` is not taken for a deletion. */
const mark = "\u0001";
const markSymbol = (text: string): string => (text.length === 1 ? `${mark}${text}` : text);
const markingStyle: TextStyle = { ...plain, red: markSymbol, green: markSymbol, yellow: markSymbol };

/** A rendered change with its symbols in the first column, where the `diff` syntax colours them. */
export function diffSyntax(render: (style: TextStyle) => string): string {
  const lines = render(markingStyle)
    .split("\n")
    .map((line) => {
      const [indentation = "", rest = ""] = line.split(mark, 2);
      const hasSymbol = indentation.trim() === "" && /^[-+~] /.test(rest);
      const bare = line.replaceAll(mark, "");
      return hasSymbol
        ? `${rest.charAt(0).replace("~", "!")}${indentation}${bare.slice(indentation.length + 1)}`
        : bare;
    });
  return escapeControls(lines.join("\n"));
}

/** `diff` without the middle of its longest lines. */
export function withShortLines(diff: string): string {
  const lines = diff.split("\n").map((line) => {
    const characters = [...line];
    if (characters.length <= 400) return line;
    const gap = `[${counted(characters.length - 300, "character")} left out]`;
    return [...characters.slice(0, 200), gap, ...characters.slice(-100)].join("");
  });
  return lines.join("\n");
}

function longestBackticks(text: string): number {
  return (text.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length), 0);
}
