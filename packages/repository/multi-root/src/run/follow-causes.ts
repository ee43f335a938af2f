import { escapeLine, memoize } from "@landform/diagnostics";
import type { CauseStep, PlanDetails } from "@landform/plan-view/review";
import type { RootLink } from "../roots-plan.js";

/** One root's plan, as a source of causes for the changes in its dependent roots. */
export interface CauseSource {
  readonly name: string;
  readonly details: PlanDetails;
  readonly links: readonly RootLink[];
  readonly causesOf: PlanDetails["causesOf"];
  readonly causesAt: (address: string) => readonly CauseStep[];
}

export function causeSource(name: string, details: PlanDetails, links: readonly RootLink[]): CauseSource {
  const changes = new Map(
    details.document.resource_changes?.flatMap((each) => (each.deposed ? [] : [[each.address, each] as const])),
  );
  const causesOf: PlanDetails["causesOf"] = memoize((change) => {
    const link = links.find((each) => each.kind === "remoteState" && each.address === change.address);
    const waiting = link?.root
      ? [{ text: escapeLine(`it reads the state of ${link.root}, which is applied first`) }]
      : [];
    return [...details.causesOf(change), ...waiting];
  });
  const causesAt = (address: string): readonly CauseStep[] => {
    const change = changes.get(address);
    return change === undefined ? [] : causesOf(change);
  };
  return { name, details, links, causesOf, causesAt };
}

/**
 * Extend the `causes` of a change in root `start` through the outputs and changes of other roots, back to their origin.
 * With `followsOwnChanges`, other changes in `start` are expanded too.
 */
export function followCauses(
  causes: readonly CauseStep[],
  start: CauseSource,
  sources: ReadonlyMap<string, CauseSource>,
  followsOwnChanges: boolean,
): readonly CauseStep[] {
  // Trace each cause separately, because a summary may show any one of them alone.
  return causes.map((cause) => expandCause(cause, start, { start, sources, followsOwnChanges, seen: new Set() }));
}

interface Trace {
  readonly start: CauseSource;
  readonly sources: ReadonlyMap<string, CauseSource>;
  readonly followsOwnChanges: boolean;
  /** The outputs and changes that have been followed. */
  readonly seen: Set<string>;
}

/** The most outputs and changes to follow in one trace. */
const mostFollowed = 100;

function expandCause(step: CauseStep, source: CauseSource, trace: Trace): CauseStep {
  const { address, location, text, steps = [] } = step;
  if (address !== undefined) {
    const isOwn = source === trace.start;
    if (isOwn && !trace.followsOwnChanges) return step;
    // Views turn a step's address into a link within the root being shown, so a step in another root gets no address.
    const root = escapeLine(source.name);
    const named = isOwn ? step : { text: `${root}: ${text}`, root };
    return attachCauses(named, () => source.causesAt(address), source, trace);
  }
  const outputs = (location === undefined ? source.links : []).flatMap((link) => outputSteps(text, link, trace));
  // Where the changing output is known, show it in place of the data source that reads it.
  const own = outputs.length === 0 ? steps : steps.filter((each) => each.address === undefined);
  const below = [...own.map((each) => expandCause(each, source, trace)), ...outputs];
  return below.length === 0 ? step : { ...step, steps: below };
}

/** Attach the causes of `step` below it, unless this trace has already expanded that step. */
function attachCauses(
  step: CauseStep,
  causes: () => readonly CauseStep[],
  source: CauseSource,
  trace: Trace,
): CauseStep {
  const { seen } = trace;
  if (seen.has(step.text)) return { ...step, text: `${step.text} (see above)` };
  if (seen.size >= mostFollowed) return step;
  seen.add(step.text);
  return { ...step, steps: causes().map((cause) => expandCause(cause, source, trace)) };
}

/** A step for each changing output that `reference` reads through `link`. Only the part that it reads is traced. */
function outputSteps(reference: string, link: RootLink, trace: Trace): readonly CauseStep[] {
  const source = trace.sources.get(link.root);
  if (source === undefined) return [];
  return Object.entries(source.details.document.output_changes ?? {}).flatMap(([output, { actions }]) => {
    const part = actions[0] === "no-op" ? undefined : pathAfterOutput(reference, link, output);
    if (part === undefined) return [];
    const text = `output.${escapeLine(output)}${part} of ${escapeLine(link.root)} ${part === "" ? "changes" : "may change"}`;
    return attachCauses({ text }, () => source.details.outputCausesOf(output, keysIn(part)), source, trace);
  });
}

/**
 * The part of a reference after the output's name, such as `[0]` in `outputs.ids[0]`. Undefined if it does not read
 * `output`.
 */
function pathAfterOutput(reference: string, link: RootLink, output: string): string | undefined {
  if (link.kind === "dependency") return undefined;
  if (link.kind === "variable" && link.output !== output) return undefined;
  if (link.kind === "remoteState" && reference === `${link.address}.outputs`) return "";
  const name = link.kind === "variable" ? `var.${link.variable}` : `${link.address}.outputs.${output}`;
  const rest = reference.slice(name.length);
  return reference.startsWith(name) && /^(?:$|[.[])/.test(rest) ? rest : undefined;
}

/** Parse the keys of a path such as `.a[0]["b c"]`, stopping at the first wildcard, escaped key or masked key. */
function keysIn(part: string): readonly (string | number)[] {
  const steps = part.matchAll(/\.([\p{L}\d_-]+)|\[(\d+)\]|\["(?!\(sensitive)([^"\\{]*)"\]/guy);
  return Array.from(steps, ([, name, index, key]) => name ?? key ?? Number(index));
}
