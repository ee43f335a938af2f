import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { nodeConfigFiles } from "@landform/config";
import { formatPath, pathStartsWith } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { type Origin, type Plan, undoneDrift } from "@landform/plan";
import { explainPlan, type Project } from "@landform/project";
import { decodeText, withSlashes } from "@landform/system";
import { type CodeAction, CodeActionKind, type CodeLens, type Command, Range } from "vscode-languageserver";
import type { Document } from "../workspace/document.js";
import { planCommands } from "./plan-commands.js";

/** A value that was changed outside, and that the plan would undo. The argument of the command is a list of these. */
export interface DriftedValue {
  readonly address: string;
  readonly attribute: string;
}

/** Lines of a saved file, counted from 0, that have a part in a drifted value. */
export interface DriftPlace extends Lines {
  readonly value: DriftedValue;
}

interface Lines {
  readonly file: string;
  readonly first: number;
  readonly last: number;
}

const title = "Keep the value from outside";

/** For each drifted value that is no secret: its argument, or its block if there is none, and the places that it comes from. */
export async function driftPlaces(
  project: Project,
  plan: Plan,
  originalOf: (file: string) => string,
): Promise<readonly DriftPlace[]> {
  const drifted = undoneDrift(plan).filter(({ leaves }) => leaves.length > 0);
  if (drifted.length === 0) return [];
  const explainer = await explainPlan(project, plan);
  return drifted.flatMap(({ planned: change, leaves }) => {
    if (change === undefined) return [];
    const causes = explainer.resource(change).causes.filter((cause) => cause.kind === "attribute");
    return leaves.flatMap(({ path: leaf, isSecret }) => {
      const cause = causes.find((each) => pathStartsWith(leaf, each.path) || pathStartsWith(each.path, leaf));
      if (isSecret || cause === undefined || cause.isSensitive) return [];
      const value = { address: formatAbsResourceInstance(change.address), attribute: formatPath(leaf).slice(1) };
      const { range = blockRange(project, change), origins = [] } = cause.written ?? {};
      return [...(range ? [linesOf(range)] : []), ...origins.flatMap(originLines)].map((lines) => ({
        ...lines,
        file: withSlashes(path.resolve(originalOf(lines.file))),
        value,
      }));
    });
  });
}

function blockRange({ root }: Project, { address }: Plan["changes"][number]): SourceRange | undefined {
  const node = address.module.reduce<Project["root"] | undefined>(
    (parent, { name }) => parent?.children.get(name),
    root,
  );
  return node?.module.managedResources.get(`${address.resource.type}.${address.resource.name}`)?.range;
}

function linesOf({ filename, start, end }: SourceRange): Lines {
  return { file: filename, first: start.line - 1, last: end.line - 1 };
}

function originLines({ range, setBy, from, isUncertain, role }: Origin): readonly Lines[] {
  if (isUncertain) return [];
  if (setBy?.kind === "file") return [{ file: setBy.filename, first: setBy.line - 1, last: setBy.line - 1 }];
  return [...(range === undefined || role === "none" ? [] : [linesOf(range)]), ...from.flatMap(originLines)];
}

/** The fix for the values on the lines of `range`. It is a command, because finding and proving the edit takes further plans. */
export async function driftActions(
  document: Document,
  { start, end }: Range,
  places: readonly DriftPlace[],
): Promise<CodeAction[]> {
  const here = (await placesIn(document, places)).filter(({ first, last }) => first <= end.line && start.line <= last);
  return here.length === 0 ? [] : [{ title, kind: CodeActionKind.QuickFix, command: keepCommand(here) }];
}

export async function driftLenses(document: Document, places: readonly DriftPlace[]): Promise<CodeLens[]> {
  return Array.from(
    Map.groupBy(await placesIn(document, places), ({ first }) => first),
    ([line, here]) => ({ range: Range.create(line, 0, line, 0), command: keepCommand(here) }),
  );
}

function keepCommand(places: readonly DriftPlace[]): Command {
  return { title, command: planCommands.keep, arguments: [[...new Set(places.map(({ value }) => value))]] };
}

/** None while the document has unsaved changes, since the plan has read the saved file. */
async function placesIn(document: Document, places: readonly DriftPlace[]): Promise<readonly DriftPlace[]> {
  const own = places.filter(({ file }) => file === document.file.path);
  const saved = own.length === 0 ? undefined : await nodeConfigFiles.read(document.file.path);
  return saved !== undefined && decodeText(saved) === decodeText(document.file.source) ? own : [];
}
