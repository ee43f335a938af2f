import { html } from "hono/html";
import type { FileChange } from "../../archive/compare-archives.js";
import type { FileDiff, NoDiff } from "../../runs/inputs/diff-archives.js";
import type { DiffLine, Hunk } from "../../runs/inputs/diff-file.js";
import type { Html } from "../layout.js";
import { changeBadges } from "../state/change-badges.js";

const reasons: Readonly<Record<NoDiff, string>> = {
  binary: "This file is not text.",
  link: "This is a symbolic link.",
  "large-file": "This file is too large to show.",
  "large-change": "Too many lines have changed to show them.",
  "beyond-limit": "This page has no room for more diffs.",
};

/** One changed file, with its diff or the reason why it has none. */
export function fileEntry({ name, kind }: FileChange, diff: FileDiff | undefined): Html {
  const title = html`<code>${visible(name)}</code> ${changeBadges[kind]}`;
  if (diff?.kind === "lines" && diff.hunks.length > 0)
    return html`<details open><summary class="entry">${title} ${lineCounts(diff.hunks)}</summary>${diff.hunks.map(hunkLines)}</details>`;
  const withoutLines = kind === "changed" ? "Only its line endings or its mode have changed." : "This file is empty.";
  const note = diff && (diff.kind === "none" ? reasons[diff.reason] : withoutLines);
  return html`<div class="entry">${title} ${note && html`<span class="help">${note}</span>`}</div>`;
}

function lineCounts(hunks: readonly Hunk[]): Html {
  const count = (kind: DiffLine["kind"]): number => hunks.flat().filter((line) => line.kind === kind).length;
  const [added, removed] = [count("added"), count("removed")];
  return html`<span class="counts">${added > 0 && html`<span class="good">+${added}</span>`} ${removed > 0 && html`<span class="bad">−${removed}</span>`}</span>`;
}

const signs = { added: "+", removed: "−", kept: " " } as const;
const placeholders = { secret: "(possible secret)", long: "(too long to check for secrets)" } as const;

function hunkLines(hunk: Hunk): Html {
  const lines = hunk.map(
    ({ kind, number, text, hidden }) =>
      html`<div class="${kind}"><span>${number}</span><span>${signs[kind]}</span><code>${visible(text)}${hidden && html`<i>${placeholders[hidden]}</i>`}</code></div>`,
  );
  return html`<div class="hunk">${lines}</div>`;
}

/** Control characters, and those that reverse the direction of text, could make code read as something else. */
const invisible = /[^\P{Cc}\t]|\p{Bidi_Control}/gu;

function visible(text: string): string {
  return text.replace(invisible, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
