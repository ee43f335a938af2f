import {
  type AbsResourceInstance,
  type AddressPattern,
  formatResource,
  isPattern,
  matchesPattern,
  parsePattern,
  patternCoverage,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { State } from "@landform/state";
import { type DeclaredBlock, declaredBlocks } from "../../declared-blocks.js";
import { warningAt } from "../../diagnostics.js";
import type { LiveModules } from "../../evaluate/live-modules.js";
import { instanceKeys } from "../../evaluate/repetition.js";
import type { Selection } from "../../graph/selection.js";
import type { PlanRequest } from "../../operation.js";
import { storedInstances } from "../../state-index.js";

/** Where a pattern may find something. */
export interface PatternSearch {
  readonly config: ModuleNode;
  readonly states: readonly State[];
  /** Those of a finished walk, which knows the keys of the blocks that it reached. */
  readonly modules?: LiveModules | undefined;
  /** Blocks that an earlier walk has found to have no match. */
  readonly ruledOut?: readonly DeclaredBlock[] | undefined;
}

/** Warn of each pattern in `-target`, `-exclude` and `-replace` that has no effect. */
export function unmatchedPatterns(
  request: PlanRequest,
  selection: Selection | undefined,
  search: PatternSearch,
): readonly Diagnostic[] {
  const options = [
    { option: "target", texts: request.targets, ruledOut: selection?.targets.undecided },
    { option: "exclude", texts: request.excludes, ruledOut: selection?.excludes.undecided },
    { option: "replace", texts: request.forceReplace },
  ];
  return options.flatMap(({ option, texts, ruledOut }) =>
    texts.filter(isPattern).flatMap((text) => {
      const pattern = parsePattern(text);
      if (pattern !== undefined && matchesAnything(pattern, { ...search, ruledOut }, option === "replace")) return [];
      const detail = `-${option}=${text} has no effect, because it matches no resource in the configuration or the state. ${patternAdvice}`;
      return [warningAt(undefined, "Pattern matches nothing", detail)];
    }),
  );
}

export const patternAdvice =
  "A pattern must match from the start of an address: begin it with * to include the resources of all modules.";

/** A block whose keys are unknown counts as a match, and so does one that has no instances at present. */
export function matchesAnything(pattern: AddressPattern, search: PatternSearch, onlyManaged: boolean): boolean {
  const counts = ({ resource }: Pick<AbsResourceInstance, "resource">) => !onlyManaged || resource.mode === "managed";
  const matches = (address: AbsResourceInstance) => counts(address) && matchesPattern(pattern, address);
  const ruledOut = new Set(search.ruledOut);
  const isDeclared = declaredBlocks(search.config).some((block) => {
    const coverage = counts(block.address) ? patternCoverage(pattern, block.address, block.keyTypes) : "none";
    if (coverage !== "some") return coverage === "all";
    if (ruledOut.has(block)) return false;
    const instances = expandedInstances(block, search.modules);
    return instances.length === 0 || instances.some(matches);
  });
  return isDeclared || search.states.some((state) => storedInstances(state).some(matches));
}

/** The instances of a block, as far as a walk has found its keys. */
export function expandedInstances(
  { node, address: { resource } }: DeclaredBlock,
  modules: LiveModules | undefined,
): readonly AbsResourceInstance[] {
  return (modules?.instancesOf(node) ?? []).flatMap((module): readonly AbsResourceInstance[] => {
    const repetition = module.resource(formatResource(resource))?.repetition;
    if (repetition === undefined || repetition.kind === "unknown") return [];
    return instanceKeys(repetition).map((key) => ({ module: module.address, resource, key }));
  });
}
