import path from "node:path";
import type { ModuleNode } from "@landform/config";
import {
  addToGroup,
  type Diagnostic,
  hasErrors,
  plain,
  renameInputFiles,
  renderDiagnostic,
} from "@landform/diagnostics";
import { blockOutcomes, totalsOf, withoutIdleDrift } from "@landform/plan-view/watch";
import { loadReviewViews } from "@landform/project";
import type { WatchedPlan } from "@landform/project/watch";
import { withSlashes } from "@landform/system";
import { type DriftPlace, driftPlaces } from "./drift-places.js";
import { type InputMarker, inputMarkers } from "./input-markers.js";

/** What the editor shows of one plan. */
export interface ShownPlan {
  readonly state: "planned" | "failed";
  /** One line, for the status bar and the top of each file. */
  readonly text: string;
  readonly detail: string;
  /** The address prefixes of the calls of each module directory, such as `module.a.`. That of the root module is empty. */
  readonly prefixes: ReadonlyMap<string, readonly string[]>;
  /** Undefined if there is no plan. */
  readonly outcomeOf: ReturnType<typeof blockOutcomes> | undefined;
  readonly errors: readonly Diagnostic[];
  readonly markers: readonly InputMarker[];
  readonly drift: readonly DriftPlace[];
}

const width = 100;
const mostErrors = 5;

export async function shownPlan(planned: WatchedPlan): Promise<ShownPlan> {
  const { project, plan, diagnostics, sources, readAt, originalOf = (file) => file } = planned;
  const prefixes = new Map<string, string[]>();
  if (project !== undefined) addCalls(project.root, "", prefixes, originalOf);
  if (project === undefined || plan === undefined || hasErrors(diagnostics)) {
    const errors = diagnostics
      .filter(({ severity }) => severity === "error")
      .map((error) => (project ? namingVariable(error, project.root) : error));
    const texts = errors.slice(0, mostErrors).map((error) => renderDiagnostic(error, { sources, style: plain, width }));
    // A unit is planned in a copy of its module.
    const inOriginalFile = ({ subject, ...error }: Diagnostic): Diagnostic =>
      subject
        ? { ...error, subject: { filename: originalOf(subject.filename), start: subject.start, end: subject.end } }
        : error;
    const originals = errors.map((error) => renameInputFiles(inOriginalFile(error), originalOf));
    const text = `Plan failed: ${errors[0]?.summary}`;
    return {
      state: "failed",
      text,
      detail: texts.join("").trim(),
      prefixes,
      outcomeOf: undefined,
      errors: originals,
      markers: await inputMarkers(originals),
      drift: [],
    };
  }
  const { reviewedPlan, renderSummary } = await loadReviewViews();
  const reviewed = await reviewedPlan({ project, plan }, { view: "summary" });
  const summary = renderSummary([withoutIdleDrift(reviewed)], { style: plain, width }).trim();
  return {
    state: "planned",
    text: `Plan: ${totalsOf([reviewed]).replace(/\.$/, "")}`,
    detail: `${summary}\n\nRemote objects were read at ${readAt.toTimeString().slice(0, 8)}.`,
    prefixes,
    outcomeOf: reviewed.details && blockOutcomes(reviewed.details),
    errors: [],
    markers: [],
    drift: await driftPlaces(project, plan, originalOf),
  };
}

/** A lens has room only for the summary, and that of a missing variable does not name it. */
function namingVariable(error: Diagnostic, { module }: ModuleNode): Diagnostic {
  if (error.extra?.kind !== "missingInput") return error;
  const variable = [...module.variables.values()].find(({ range }) => range === error.subject);
  return variable === undefined ? error : { ...error, summary: `${error.summary} "${variable.name}"` };
}

function addCalls(
  { module, children }: ModuleNode,
  prefix: string,
  prefixes: Map<string, string[]>,
  originalOf: (file: string) => string,
): void {
  addToGroup(prefixes, withSlashes(path.resolve(originalOf(module.directory))), prefix);
  for (const [name, child] of children) addCalls(child, `${prefix}module.${name}.`, prefixes, originalOf);
}
