import type { Fix } from "@landform/diagnostics";
import { type Expression, nearestName, placeAt } from "@landform/hcl";
import type { Document } from "../workspace/document.js";
import type { Problem } from "./check-document.js";

type QuickFix = Omit<Fix, "isSafe">;

/** The likeliest fix comes first. */
export function fixesFor(problem: Problem, document: Document): readonly QuickFix[] {
  const solution = problem.fix ?? suggestedName(problem, document);
  return [solution, ignoreComment(problem, document)].filter((fix) => fix !== undefined);
}

/** Write the name that the message suggests over the part of the subject that is most like it. */
function suggestedName({ detail, subject }: Problem, document: Document): QuickFix | undefined {
  const name = /Did you mean (?:the \w+ resource )?"?([\w.:-]+)"?\?/.exec(detail)?.[1];
  if (name === undefined) return undefined;
  const text = document.text(subject.start.byte, subject.end.byte);
  const pattern = name.includes(".") ? /^(?:data\.|ephemeral\.)?[\w-]+\.[\w-]+/g : /[\w-]+(?:::[\w-]+)*/g;
  const words = [...text.matchAll(pattern)].filter(([word]) => word !== name);
  const texts = words.map(([word]) => word);
  const nearest = nearestName(name, texts);
  const wrong = words.length === 1 ? words[0] : words.findLast(([word]) => word === nearest);
  if (wrong === undefined) return undefined;
  const start = subject.start.byte + Buffer.byteLength(text.slice(0, wrong.index));
  const edit = { filename: subject.filename, start, end: start + wrong[0].length, text: name };
  return { title: `Change to ${name}`, edits: [edit] };
}

function ignoreComment({ code, subject }: Problem, document: Document): QuickFix | undefined {
  const { body, source } = document.file;
  if (code === undefined || body.kind !== "native") return undefined;
  const { line } = document.positionAt(subject.start.byte);
  const above = document.byteAt({ line: Math.max(line - 1, 0), character: 0 });
  const own = document.byteAt({ line, character: 0 });
  // In a heredoc, a comment would be part of the text.
  const isTemplate = ({ kind, range }: Expression): boolean => kind.startsWith("template") && range.start.byte < own;
  if (placeAt(body, own).expressions.some(isTemplate)) return undefined;
  const insert = (start: number, text: string): QuickFix => ({
    title: `Ignore ${code} on this line`,
    edits: [{ filename: subject.filename, start, end: start, text }],
  });
  // Only the comment directly above a line counts.
  const earlier = /^\s*(?:#|\/\/) *tflint-ignore: */.exec(document.text(above, own))?.[0];
  if (earlier !== undefined) return insert(above + earlier.length, `${code}, `);
  const indent = /^[ \t]*/.exec(document.text(own, subject.start.byte))?.[0];
  return insert(own, `${indent}# tflint-ignore: ${code}${source.includes(0x0d) ? "\r\n" : "\n"}`);
}
