// Converts and validates the options of a plan for `keepDrift`. The command line and the library both use it.

import {
  type AbsResourceInstance,
  type AddressPattern,
  matchesPattern,
  parsePattern,
  splitRootAddress,
} from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { RequestOptions } from "@landform/project";

/** The values to keep: those of the objects at `targets`, or of all if there are none, except at `excludes`. */
export interface DriftSelection extends Pick<RequestOptions, "targets" | "excludes"> {
  /** Keep only these attributes, written as in `DriftChange.attribute`. */
  readonly attributes?: readonly string[];
  /** For the objects at these addresses, an edit may change other objects and environments. */
  readonly allowWider?: readonly string[] | undefined;
  /** The values of the objects at these addresses are not scanned for secrets. Sensitive values stay secret. */
  readonly notSecret?: readonly string[] | undefined;
}

/** Selects the drifted values to keep. `attribute` is undefined for a deleted object. */
export type DriftFilter = (address: AbsResourceInstance, attribute: string | undefined) => boolean;

/**
 * Remove targets and excludes from plan options. Verifying an edit needs a full plan, so they only select the values to
 * keep.
 */
export function withoutTargeting({
  targets: _targets,
  excludes: _excludes,
  ...options
}: RequestOptions): RequestOptions {
  return { ...options, minimalRefresh: false };
}

export function driftFilterOf({ targets = [], excludes = [], attributes }: DriftSelection): DriftFilter {
  const wanted = parseAddressPatterns(targets);
  const excluded = parseAddressPatterns(excludes);
  return (address, attribute = "") =>
    (targets.length === 0 || wanted.some((each) => matchesPattern(each, address))) &&
    !excluded.some((each) => matchesPattern(each, address)) &&
    attributes?.includes(attribute) !== false;
}

/** Returns a function that tells whether an object of `root` is at one of `addresses`, which may start with `ROOT:`. */
export function addressMatcherOf(
  addresses: readonly string[] = [],
  root?: string,
): (address: AbsResourceInstance) => boolean {
  const own = addresses.map(splitRootAddress).filter((each) => each.root === undefined || each.root === root);
  const patterns = parseAddressPatterns(own.map(({ address }) => address));
  return (address) => patterns.some((each) => matchesPattern(each, address));
}

function parseAddressPatterns(texts: readonly string[]): readonly AddressPattern[] {
  return texts.flatMap((text) => parsePattern(text) ?? []);
}

export function optionProblems({ mode = "normal", refresh, invoke, timings }: RequestOptions): readonly Diagnostic[] {
  if (timings === true) return [timedDrift];
  const refused = [mode !== "normal" && mode, refresh === false && "refresh=false", invoke !== undefined && "invoke"];
  return refused.flatMap((name): readonly Diagnostic[] => {
    const detail = `The drift command needs a normal plan that refreshes every object. Remove -${name}.`;
    return name ? [{ severity: "error", summary: `Cannot use -${name} with drift`, detail }] : [];
  });
}

const timedDrift: Diagnostic = {
  severity: "error",
  summary: "Cannot use -timings with drift",
  detail: "This command makes several plans from the same reads. Use -timings with the plan command.",
};

/**
 * Report an address that matches no object, since a typing error would look like "no drift". Also reject a partial
 * plan, which the `extra_arguments` of a Terragrunt unit can cause.
 */
export function planProblems(plan: Plan, selection: DriftSelection, isOnlyRoot: boolean): readonly Diagnostic[] {
  const { targets = [], allowWider = [], notSecret = [] } = selection;
  const isPartial = plan.mode !== "normal" || plan.skippedRefresh || plan.targets.length + plan.excludes.length > 0;
  if (isPartial) return [partialPlan];
  return parseAddressPatterns(isOnlyRoot ? [...targets, ...allowWider, ...notSecret] : targets)
    .filter((pattern) => !plan.changes.some(({ address }) => matchesPattern(pattern, address)))
    .map(({ text }) => ({
      severity: "warning",
      summary: "No object at this address",
      detail: `The plan has nothing at ${text}. The state list command shows which addresses there are.`,
    }));
}

const partialPlan: Diagnostic = {
  severity: "error",
  summary: "Cannot keep drift with a partial plan",
  detail:
    "Only a plan that reads and plans every object can prove an edit. Remove -target, -exclude, -refresh=false, -refresh-only or -destroy from the extra arguments of the plan.",
};
