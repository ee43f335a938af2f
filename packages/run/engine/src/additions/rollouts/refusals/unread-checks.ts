import { type AddressPattern, formatConfigResource, matchedSteps, moduleOf, patternCoverage } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { type DeclaredBlock, declaredBlocks } from "../../../declared-blocks.js";
import { blockNameOf } from "../../common/changed-blocks.js";
import type { Fleet } from "../members/fleets.js";
import { refusal } from "./refusal.js";

/**
 * An error if a health check (a data source in `rollout_with`) would not be read between the waves, because it was
 * already read during planning, is left out by `-target`, or is inside a `check` block.
 */
export function unreadCheck(fleet: Fleet, plan: Plan, root: ModuleNode): Diagnostic | undefined {
  const [block] = unreadBlocks(fleet, plan, root);
  if (block === undefined) return undefined;
  const wayOut = isSelective(plan)
    ? "Include it in what -target or -exclude select. It must also depend on the members."
    : "Make it depend on the members, as with depends_on.";
  const problem =
    block.config.checkName === undefined
      ? `this apply would not read it. ${wayOut}`
      : "the failures of a check block stop nothing. Move it out of that block, and give it a postcondition.";
  return refusal(
    fleet,
    `${formatConfigResource(block.address)} is in rollout_with, but ${problem}`,
    block.config.range,
  );
}

export function unreadBlocks({ rule }: Fleet, plan: Plan, root: ModuleNode): readonly DeclaredBlock[] {
  const pending = new Set(plan.changes.filter(({ change }) => change.action === "read").map(blockNameOf));
  const stored = new Set(
    Array.from(plan.priorState.resources.values(), ({ module, resource, instances }) =>
      instances.size === 0 ? undefined : formatConfigResource({ module: moduleOf(module), resource }),
    ),
  );
  const listed = (rule.rollout?.with ?? []).flatMap((pattern) => checksIn(pattern, root, pending));
  return listed.filter(({ address, config }) => {
    const name = formatConfigResource(address);
    // A data source without instances, as with `count = 0`, is turned off on purpose and is not reported.
    return config.checkName !== undefined || (!pending.has(name) && (isSelective(plan) || stored.has(name)));
  });
}

const isSelective = ({ targets, excludes }: Plan): boolean => targets.length + excludes.length > 0;

/**
 * The data sources that a `rollout_with` pattern selects as health checks. If the pattern names a whole module that has
 * managed resources or a planned read, the module's data sources may be ordinary lookups, so they are left out.
 */
function checksIn(pattern: AddressPattern, root: ModuleNode, pending: ReadonlySet<string>): readonly DeclaredBlock[] {
  const listed = declaredBlocks(root).filter(
    ({ address, keyTypes }) => patternCoverage(pattern, address, keyTypes) !== "none",
  );
  const mayHaveLookups = listed.some(
    ({ address, config }) => config.mode === "managed" || pending.has(formatConfigResource(address)),
  );
  return listed.filter(
    (block) => block.config.mode === "data" && !(mayHaveLookups && isListedByModule(pattern, block)),
  );
}

function isListedByModule(pattern: AddressPattern, { address: { module, resource } }: DeclaredBlock): boolean {
  const steps = matchedSteps(pattern, {
    module: module.map((name) => ({ name, key: undefined })),
    resource,
    key: undefined,
  });
  return steps > 0 && steps <= module.length;
}
