// @module-tag long

import { rangeBetween, type SourceRange, type TextEdit } from "@landform/diagnostics";
import {
  appendBlockTo,
  appendLineTo,
  applyEdits,
  type Block,
  type NativeBody,
  parseConfig,
  removeItem,
  replaceRange,
} from "@landform/hcl";
import { expect, it } from "vitest";
import { corpus } from "../faults/language-corpus.js";

/** Files without syntax errors, each once. */
const files = [...new Set(corpus().flatMap(({ kind, text }) => (kind === "config" ? [text] : [])))].filter(
  (text) => Buffer.from(text).toString() === text && parseConfig(text, "x").diagnostics.length === 0,
);

/** A body in a file, and the block that it belongs to. */
interface Place {
  readonly body: NativeBody;
  readonly block?: Block;
}

function placesIn(place: Place): readonly Place[] {
  const inner = place.body.blocks.flatMap((block) =>
    block.body.kind === "native" ? placesIn({ body: block.body, block }) : [],
  );
  return [place, ...inner];
}

interface Parsed {
  readonly bytes: Buffer;
  readonly text: string;
  readonly body: NativeBody;
}

function parsed(bytes: Buffer): Parsed {
  const text = bytes.toString();
  const { value: body, diagnostics } = parseConfig(bytes, "x");
  if (diagnostics.length > 0) expect(diagnostics, JSON.stringify(text)).toEqual([]);
  return { bytes, text, body };
}

/** The file with `edit` made, which must still parse. */
function edited({ bytes }: Parsed, edit: TextEdit): Parsed {
  return parsed(Buffer.from(applyEdits(bytes, [edit]) ?? expect.unreachable()));
}

function textIn({ bytes }: Parsed, { start, end }: SourceRange): string {
  return bytes.toString("utf8", start.byte, end.byte);
}

/** The text before and behind `range`, whose offsets are in bytes. */
function around({ bytes }: Parsed, range: SourceRange): readonly [before: string, behind: string] {
  return [bytes.toString("utf8", 0, range.start.byte), bytes.toString("utf8", range.end.byte)];
}

/** What `shorter` lacks, if it is `longer` without one piece: often there are several that it can be. */
function piecesMissing({ text: longer }: Parsed, { text: shorter }: Parsed): readonly string[] {
  let start = 0;
  while (start < shorter.length && longer[start] === shorter[start]) start++;
  let end = longer.length - (shorter.length - start);
  if (longer.slice(end) !== shorter.slice(start))
    expect.fail(`The texts differ in more than one piece: ${JSON.stringify({ longer, shorter })}`);
  const pieces = [longer.slice(start, end)];
  for (; start > 0 && longer[start - 1] === longer[end - 1]; start--, end--)
    pieces.push(longer.slice(start - 1, end - 1));
  return pieces;
}

/** Is one of `pieces` what stands in `own`, with no more than comments and blanks around it? */
function expectOnly(pieces: readonly string[], own: string): void {
  const others = pieces.flatMap((piece) => {
    const [before, ...behind] = piece.split(own.trim());
    return behind.length === 0 ? [] : [`${before}${behind.join(own.trim())}`.replaceAll(comments, "").trim()];
  });
  if (!others.includes("")) expect.fail(`No piece is only that text: ${JSON.stringify({ pieces, own })}`);
}

const comments = /(#|\/\/).*|\/\*[\s\S]*?\*\//g;
const newName = "zz_new";

/** What must hold for each file. The stack of a failure has the name. */
const checks: Record<string, (file: Parsed, places: readonly Place[]) => void> = {
  "change an expression alone"(file, places) {
    for (const { body } of places) {
      for (const { expression } of body.attributes.values()) {
        const [before, behind] = around(file, expression.range);
        expect(edited(file, replaceRange(expression.range, "1")).text).toBe(`${before}1${behind}`);
      }
    }
  },

  "add an attribute and take it away again"(file, places) {
    for (const { block } of places) {
      if (block === undefined) continue;
      const added = edited(file, appendLineTo(block, `${newName} = [1]`));
      const place = placesIn({ body: added.body }).find(({ body }) => body.attributes.has(newName));
      const attribute = place?.body.attributes.get(newName) ?? expect.unreachable();
      expectOnly(piecesMissing(added, edited(added, removeItem(attribute, place?.block))), `${newName} = [1]`);
    }
  },

  "take an attribute's lines away, and nothing else"(file, places) {
    for (const { body, block } of places) {
      for (const attribute of body.attributes.values()) {
        const removed = edited(file, removeItem(attribute, block));
        expectOnly(piecesMissing(file, removed), textIn(file, attribute.range));
      }
    }
  },

  "add a block and take it away again"(file) {
    const added = edited(file, appendBlockTo(file.body, 'zz_block "l" {\na=1\n}'));
    const removed = edited(added, removeItem(added.body.blocks.at(-1) ?? expect.unreachable()));
    const withoutBlanks = ({ text }: Parsed) => text.replaceAll(/\s/g, "");
    expect(withoutBlanks(removed)).toBe(withoutBlanks(file));
    expect(withoutBlanks(added).replace('zz_block"l"{a=1}', "")).toBe(withoutBlanks(file));
  },

  "take a block's lines away, and nothing else"(file, places) {
    for (const { block } of places) {
      if (block === undefined) continue;
      const removed = edited(file, removeItem(block));
      expectOnly(piecesMissing(file, removed), textIn(file, rangeBetween(block.typeRange, block.closeBraceRange)));
    }
  },
};

it.each(files.map((text, index) => ({ name: `${index}: ${JSON.stringify(text.slice(0, 40))}`, text })))(
  "edits of file $name",
  ({ text }) => {
    const file = parsed(Buffer.from(text));
    const places = placesIn({ body: file.body });
    for (const check of Object.values(checks)) check(file, places);
  },
);
