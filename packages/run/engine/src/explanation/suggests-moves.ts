import { configResourceOf, formatAbsResource } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { referencesIn } from "@landform/lang";
import { hasLikelyMoves, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { resourceConfig } from "../evaluate/resource-config.js";
import { canTrigger } from "../resource/replace-triggers.js";
import { typeChangesIn } from "./type-changes.js";

/** Whether the plan has changes of type, or likely moves other than those after which `replace_triggered_by` may replace the object. */
export function suggestsMoves(plan: Plan, config: ModuleNode, dialect: Dialect): boolean {
  if (!plan.errored && typeChangesIn(plan).length > 0) return true;
  let changing: ReadonlySet<string> | undefined;
  const isChanging = (resource: string): boolean => {
    changing ??= new Set(
      plan.changes
        .filter(({ change }) => canTrigger(change.action, dialect))
        .map(({ address }) => formatAbsResource(address)),
    );
    return changing.has(resource);
  };
  return hasLikelyMoves(plan, ({ address }: ResourceInstanceChange) => {
    const node = moduleAt(config, configResourceOf(address).module);
    const triggers = (node && resourceConfig(node.module, address.resource))?.lifecycle.replaceTriggeredBy ?? [];
    return triggers
      .flatMap((expression) => referencesIn(expression, new DiagnosticList()))
      .some(
        ({ subject }) =>
          "resource" in subject &&
          isChanging(formatAbsResource({ module: address.module, resource: subject.resource })),
      );
  });
}
