import { addToGroup, formatCount } from "@landform/diagnostics";
import { attributeName } from "../render/layout.js";
import type { ItemKind } from "../review/item-kinds.js";
import type { PlanDetails } from "../review/review.js";
import { type ReviewItem, reviewItems } from "../review/review-items.js";
import { changedAttributes } from "../summary/group-changes.js";
import { listed } from "../summary/summarize.js";

/**
 * Says what happens to the instances of some blocks together, such as "2 will be replaced: cidr_block". A block is an
 * address without keys, of a resource, an output or a module call. Empty if nothing happens.
 */
export type BlockOutcomes = (blocks: readonly string[]) => string;

const verbs: Readonly<Record<ItemKind, string>> = {
  destroy: "will be destroyed",
  replace: "will be replaced",
  forget: "will be forgotten",
  update: "will be updated",
  create: "will be created",
  invoke: "will be invoked",
  read: "will be read during apply",
  import: "will be imported",
  move: "will be moved",
  deferred: "will be planned later",
  output: "will change",
  drift: "changed outside",
};

/** By the `action_reason` of a change. */
const reasons: Readonly<Record<string, string>> = {
  replace_because_tainted: "tainted",
  replace_by_request: "-replace",
  replace_by_triggers: "replace_triggered_by",
  delete_because_no_resource_config: "block removed",
  delete_because_no_module: "module removed",
  delete_because_wrong_repetition: "count or for_each added or removed",
  delete_because_count_index: "index not in count",
  delete_because_each_key: "key not in for_each",
  delete_because_enabled_false: "not enabled",
  read_because_config_unknown: "unknown arguments",
  read_because_dependency_pending: "a dependency changes",
};

export function blockOutcomes(details: PlanDetails): BlockOutcomes {
  const all = reviewItems(details);
  const byBlock = new Map<string, ReviewItem[]>();
  for (const item of all) for (const block of [item.block, ...callsOf(item.module)]) addToGroup(byBlock, block, item);
  const order = Object.keys(verbs);
  return (blocks) => {
    const items = blocks.flatMap((block) => byBlock.get(block) ?? []);
    const byKind = [...Map.groupBy(items, ({ kind }) => kind)].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b));
    const phrases = byKind.map(([kind, alike]) => {
      if (kind === "output") return "Will change";
      const causes = [...new Set(alike.flatMap((item) => causesOf(item, details)))];
      return `${formatCount(alike.length)} ${verbs[kind]}${causes.length === 0 ? "" : `: ${listed(causes)}`}`;
    });
    return phrases.join("; ");
  };
}

/** `module.a` and `module.a.module.b`, for the latter. */
function callsOf(module: string): readonly string[] {
  const steps = module.split(".");
  return steps.flatMap((_, at) => (at % 2 === 1 ? steps.slice(0, at + 1).join(".") : []));
}

function causesOf(item: ReviewItem, details: PlanDetails): readonly string[] {
  const { kind, change } = item;
  if (kind === "update" || (kind === "drift" && change?.change.actions[0] === "update"))
    return changedAttributes(item, details);
  if (kind === "drift") return ["deleted"];
  const reason = reasons[change?.action_reason ?? ""];
  if (reason !== undefined) return [reason];
  return (change?.change.replace_paths ?? []).map(([name]) => attributeName(String(name)));
}
