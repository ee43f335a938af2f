import path from "node:path";
import type { Block } from "@landform/hcl";
import { withSlashes } from "@landform/system";
import type { CodeLens, Range } from "vscode-languageserver";
import type { Document } from "../workspace/document.js";
import { planCommands } from "./plan-commands.js";
import type { ShownPlan } from "./shown-plan.js";

/** The totals at the top of a file of the plan, what happens to each block, and where planning has failed. */
export function planLenses(document: Document, shown: ShownPlan): CodeLens[] {
  const prefixes = shown.prefixes.get(document.directory);
  if (prefixes === undefined || !/^(?:configuration|variables)$/.test(document.kind)) return [];
  const top = document.rangeOf({ start: { byte: 0 }, end: { byte: 0 } });
  return [
    ...blockLenses(document, prefixes, shown),
    ...errorLenses(document, shown),
    lens(top, shown.text, planCommands.refresh),
  ];
}

/** Blocks are found by name in the editor's text, so that a lens stays with its block while the file is not saved. */
function blockLenses(document: Document, prefixes: readonly string[], { outcomeOf }: ShownPlan): CodeLens[] {
  const blocks = document.file.body.kind === "native" ? document.file.body.blocks : [];
  return blocks.flatMap((block) => {
    const address = addressOf(block);
    if (address === undefined || outcomeOf === undefined) return [];
    const outcome = outcomeOf(prefixes.map((prefix) => prefix + address));
    const title = outcome === "" && /^(?:resource|module)$/.test(block.type) ? "No changes" : outcome;
    return title === "" ? [] : [lens(document.rangeOf(block.headerRange), title)];
  });
}

function errorLenses(document: Document, { errors }: ShownPlan): CodeLens[] {
  const lenses = errors.flatMap(({ subject, summary }) =>
    subject !== undefined && withSlashes(path.resolve(subject.filename)) === document.file.path
      ? [lens(document.rangeOf({ start: subject.start, end: subject.start }), `Error: ${summary}`)]
      : [],
  );
  // Each instance of a block reports its error.
  return [...new Map(lenses.map((each) => [JSON.stringify(each), each])).values()];
}

function addressOf({ type, labels }: Block): string | undefined {
  if (type === "resource") return labels.join(".");
  return /^(?:data|module|output|action)$/.test(type) ? [type, ...labels].join(".") : undefined;
}

/** A lens with an empty command is only text. */
function lens(range: Range, title: string, command = ""): CodeLens {
  return { range, command: { title, command } };
}
