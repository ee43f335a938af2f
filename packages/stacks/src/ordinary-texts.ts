import type { ModuleNode } from "@landform/config";
import { isSecret, type Value, walkValue } from "@landform/cty";
import { keysOf, type ResourceInstanceChange, textOf } from "@landform/plan";
import type { Project, ProjectPlan } from "@landform/project";
import { receivedSecrets } from "./received-secrets.js";
import type { RootLink } from "./roots-plan.js";
import { storedReads } from "./stored-reads.js";

/** The texts and keys that a plan has as ordinary values, or that its root has read as such. */
export function ordinaryTexts(plan: ProjectPlan, root: ModuleNode, links: readonly RootLink[]): ReadonlySet<string> {
  const { changes, deferred, outputChanges, previousRunState, variables, origin } = plan;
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
    ...storedReads(previousRunState).flatMap(({ address, outputs }) =>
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
      for (const text of [textOf(part), ...keysOf(part)]) texts.add(text);
      return true;
    });
  for (const bytes of sources.values())
    for (const [word, quoted] of new TextDecoder().decode(bytes).matchAll(/"([^"\n]*)"|[\w.-]+/g))
      texts.add(quoted ?? word);
  return texts;
}

export function isLeaving({ change: { action } }: ResourceInstanceChange): boolean {
  return action === "delete" || action === "forget";
}
