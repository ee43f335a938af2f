import { formatAbsResourceInstance } from "@landform/addrs";
import { asString, containsMark, transformValue, type Value, walkValue, withMark, withoutMarks } from "@landform/cty";
import { type DeferredChange, hasEffect, type ResourceInstanceChange } from "@landform/plan";
import type { ProjectPlan } from "../plan/plan-origin.js";
import type { RootLink } from "./roots-plan.js";

/** The texts in the sensitive outputs of other roots. */
export type Secrets = ReadonlySet<string>;

/** A shorter secret hides only the strings that equal it. */
const shortestEmbedded = 6;

export function textsIn(value: Value): readonly string[] {
  const texts: string[] = [];
  walkValue(value, (_, each) => {
    texts.push(textOf(each));
    return true;
  });
  return texts.filter((text) => text !== "");
}

function textOf(value: Value): string {
  return value.kind === "known" && value.type.kind === "string" ? asString(withoutMarks(value).value) : "";
}

/**
 * Mark other roots' secrets in a plan that is only shown. `terraform_remote_state` returns them unmarked, and marks in
 * the applied plan would break valid configurations and make the next ordinary plan differ.
 */
export function hideSecrets(
  plan: ProjectPlan,
  secrets: Secrets,
  links: readonly RootLink[],
  isSensitive: (root: string, output: string) => boolean,
): ProjectPlan {
  const embedded = [...secrets].filter(({ length }) => length >= shortestEmbedded);
  const isSecret = (text: string): boolean => secrets.has(text) || embedded.some((secret) => text.includes(secret));
  const sources = new Map(links.flatMap((link) => (link.kind === "remoteState" ? [[link.address, link.root]] : [])));
  const hide = (value: Value, root?: string): Value =>
    transformValue(value, ([first, second, third], each) => {
      const isOutput = first?.kind === "attribute" && first.name === "outputs" && third === undefined;
      const isNamed = isOutput && root !== undefined && second?.kind === "attribute" && isSensitive(root, second.name);
      return isNamed || isSecret(textOf(each)) ? withMark(each, "sensitive") : each;
    });
  const hideChange = (planned: ResourceInstanceChange): ResourceInstanceChange => {
    const { change } = planned;
    const root = sources.get(formatAbsResourceInstance(planned.address));
    return { ...planned, change: { ...change, before: hide(change.before, root), after: hide(change.after, root) } };
  };
  return {
    ...plan,
    changes: plan.changes.map(hideChange),
    drift: plan.drift.map(hideChange),
    deferred: plan.deferred.map((each) => ({ ...each, change: hideChange(each.change) })),
    outputChanges: plan.outputChanges.map((each) => ({
      ...each,
      sensitive: each.sensitive || [each.before, each.after].some((value) => containsMark(hide(value), "sensitive")),
    })),
  };
}

/** The preview of a root that waits for the next round. */
export function deferAll(plan: ProjectPlan): ProjectPlan {
  const deferred = plan.changes
    .filter(hasEffect)
    .map(
      (change): DeferredChange => ({
        reason: "deferred_prereq",
        address: formatAbsResourceInstance(change.address),
        change,
      }),
    );
  const changes = plan.changes.filter((change) => !hasEffect(change));
  return { ...plan, changes, deferred: [...plan.deferred, ...deferred], outputChanges: [], invocations: [] };
}
