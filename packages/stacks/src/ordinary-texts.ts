import { formatAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { asBool, asNumber, formatNumber, isSecret, type Value, walkValue, withoutMarks } from "@landform/cty";
import { keysOf, type ResourceInstanceChange, textOf } from "@landform/plan";
import type { Project, ProjectPlan } from "@landform/project";
import { receivedSecrets } from "./received-secrets.js";
import type { RootLink } from "./roots-plan.js";
import type { StoredMarks } from "./stored-marks.js";
import { storedReads } from "./stored-reads.js";

/**
 * The texts and keys that a plan has as ordinary values, or that its root has read as such. Without current marks an earlier
 * read does not count, because its output may have been derived from a secret then.
 */
export function ordinaryTexts(
  plan: ProjectPlan,
  root: ModuleNode,
  links: readonly RootLink[],
  marks: StoredMarks,
): ReadonlySet<string> {
  const { changes, deferred, outputChanges, previousRunState, priorState, variables, origin } = plan;
  const isRead = new Set(
    links.flatMap((link) => (link.kind === "remoteState" && link.isFormer !== true ? link.address : [])),
  );
  // The prior state keeps the old result of a data source that is read during the apply.
  for (const { address } of changes)
    if (address.resource.mode === "data") isRead.delete(formatAbsResourceInstance(address));
  const reads = marks.isCurrent
    ? storedReads(previousRunState)
    : storedReads(priorState).filter(({ address }) => isRead.has(address));
  const linked = new Map(links.flatMap((link) => (link.kind === "remoteState" ? [[link.address, link]] : [])));
  const received = receivedSecrets(links)?.variables;
  const isOrdinaryVariable = (name: string): boolean =>
    root.module.variables.get(name)?.sensitive === false && received?.has(name) !== true;
  const values = [
    ...[...changes, ...deferred.map(({ change }) => change)].flatMap((each) =>
      isLeaving(each) ? [] : each.change.after,
    ),
    ...outputChanges.flatMap(({ after, sensitive, concealed }) => (sensitive || concealed ? [] : after)),
    ...[...variables].flatMap(([name, value]) => (isOrdinaryVariable(name) ? value : [])),
    ...reads.flatMap(({ address, outputs }) =>
      [...outputs()].flatMap(([name, value]) => (linked.get(address)?.secretOutputs?.includes(name) ? [] : value)),
    ),
  ];
  return knownTexts(values, origin.sources);
}

/** The texts and keys in the unmarked parts of `values`, and the strings and words that the configuration spells out. */
export function knownTexts(values: readonly Value[], sources: Project["sources"]): ReadonlySet<string> {
  const texts = new Set([""]);
  for (const value of values)
    walkValue(value, (_, part) => {
      if (isSecret(part.marks)) return false;
      for (const text of [scalarText(part), ...keysOf(part)]) texts.add(text);
      return true;
    });
  for (const bytes of sources.values())
    for (const [word, quoted] of new TextDecoder().decode(bytes).matchAll(/"([^"\n]*)"|[\w.-]+/g))
      texts.add(quoted ?? word);
  return texts;
}

/** The text of any string, number or boolean. Empty for other values. */
export function scalarText(marked: Value): string {
  const { value } = withoutMarks(marked);
  if (value.kind !== "known") return "";
  if (value.type.kind === "bool") return String(asBool(value));
  return value.type.kind === "number" ? formatNumber(asNumber(value)) : textOf(value);
}

export function isLeaving({ change: { action } }: ResourceInstanceChange): boolean {
  return action === "delete" || action === "forget";
}
