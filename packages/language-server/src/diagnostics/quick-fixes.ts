import type { Fix } from "@landform/diagnostics";
import { nearestName } from "@landform/hcl";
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
  const nearest = nearestName(
    name,
    words.map(([word]) => word),
  );
  const wrong = words.length === 1 ? words[0] : words.findLast(([word]) => word === nearest);
  if (wrong === undefined) return undefined;
  const start = subject.start.byte + Buffer.byteLength(text.slice(0, wrong.index));
  const edit = { filename: subject.filename, start, end: start + wrong[0].length, text: name };
  return { title: `Change to ${name}`, edits: [edit] };
}

function ignoreComment({ code, subject }: Problem, document: Document): QuickFix | undefined {
  if (code === undefined || document.file.body.kind !== "native") return undefined;
  const start = document.byteAt({ line: document.positionAt(subject.start.byte).line, character: 0 });
  const indent = /^[ \t]*/.exec(document.text(start, subject.start.byte))?.[0];
  const lineEnd = document.file.source.includes(0x0d) ? "\r\n" : "\n";
  const text = `${indent}# tflint-ignore: ${code}${lineEnd}`;
  return { title: `Ignore ${code} on this line`, edits: [{ filename: subject.filename, start, end: start, text }] };
}
