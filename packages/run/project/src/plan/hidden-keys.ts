import {
  type AbsActionInstance,
  type AbsResourceInstance,
  formatAbsResourceInstance,
  type InstanceKey,
} from "@landform/addrs";
import { type Diagnostic, type DiagnosticExtra, type InputPlace, mapInputs, withoutKeys } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import type { PlanDocument } from "@landform/json-output";
import type { Plan } from "@landform/plan";
import type { ReviewedPlan } from "@landform/plan-view/review";
import { type MarkedProject, marksOf } from "../other-states.js";
import type { Project } from "../project.js";

// Terraform drops sensitivity between states, so another root's secret can be a `for_each` key. An address carries no
// marks, so views replace such keys with numbered placeholders.

type KeyedProject = Pick<Project, "root"> & MarkedProject;

/** Replace the secret keys of the addresses in a text. */
export function hideKeys(text: string, project: KeyedProject): string {
  const marks = marksOf(project);
  if (marks === undefined || !text.includes('["')) return text;
  // A string key in brackets, and the `TYPE.NAME` or `module.NAME` before it. Too slow to create at start-up.
  const keyAfterBlock = /((?<![\p{L}\d_-])[\p{L}\d_-]+\.[\p{L}\d_-]+)?\[("(?:[^"\\\n]|\\.)*")\]/gu;
  return text.replace(keyAfterBlock, (whole, block: string | undefined, quoted: string) => {
    const key = unquote(quoted);
    const shown = marks.shownKey(key, block ?? "", project.root);
    return shown === key ? whole : `${block ?? ""}["${shown}"]`;
  });
}

export function hideKeysInEvent(event: EngineEvent, project: KeyedProject): EngineEvent {
  const { root } = project;
  const marks = marksOf(project);
  if (marks === undefined) return event;
  if (event.kind === "waveStart") {
    const shown = (text: string): string => hideKeys(text, project);
    return { ...event, label: shown(event.label), members: event.members.map(shown) };
  }
  const hide = <Step extends { readonly key: InstanceKey }>(step: Step, block: string): Step =>
    typeof step.key === "string" ? { ...step, key: marks.shownKey(step.key, block, root) } : step;
  const hideIn = <Address extends AbsResourceInstance | AbsActionInstance>(address: Address): Address => {
    const module = address.module.map((call) => hide(call, `module.${call.name}`));
    return { ...hide(address, blockOf(address)), module };
  };
  if ("address" in event) return { ...event, address: hideIn(event.address) };
  const { address, trigger } = event.invocation;
  const hiddenTrigger = trigger && { trigger: { ...trigger, resource: hideIn(trigger.resource) } };
  return { ...event, invocation: { address: hideIn(address), ...hiddenTrigger } };
}

function blockOf(address: AbsResourceInstance | AbsActionInstance): string {
  const { type, name } = "action" in address ? address.action : address.resource;
  return `${type}.${name}`;
}

export function hideKeysInDiagnostic(diagnostic: Diagnostic, project: KeyedProject): Diagnostic {
  const { address, summary, detail, note, extra } = diagnostic;
  const shownPlace = (place: InputPlace): InputPlace => {
    const keys = `.${place.path ?? ""}[${JSON.stringify(place.name ?? 0)}]`;
    return hideKeysIn(keys, project) === keys ? place : withoutKeys(place);
  };
  return {
    ...mapInputs(diagnostic, shownPlace, (instance) => hideKeys(instance, project)),
    ...(address && { address: hideKeys(address, project) }),
    summary: hideKeys(summary, project),
    detail: hideKeys(detail, project),
    ...(note && { note: hideKeys(note, project) }),
    ...(extra && { extra: hideKeysInExtra(extra, project) }),
  };
}

function hideKeysInExtra(extra: DiagnosticExtra, project: KeyedProject): DiagnosticExtra {
  if (extra.kind === "lostObject" && extra.object !== undefined)
    return { ...extra, object: { ...extra.object, address: hideKeys(extra.object.address, project) } };
  if (extra.kind === "lost-objects" || extra.kind === "ineffective-update")
    return { ...extra, addresses: extra.addresses.map((address) => hideKeys(address, project)) };
  if (extra.kind === "check") return { ...extra, address: hideKeys(extra.address, project) };
  if (extra.kind === "failedRead" || extra.kind === "missingProviderInstance")
    return { ...extra, provider: hideKeys(extra.provider, project), object: hideKeys(extra.object, project) };
  return extra;
}

export function hasHiddenKeys({ changes, drift, deferred }: Plan, project: KeyedProject): boolean {
  if (marksOf(project) === undefined) return false;
  const addresses = [...changes, ...drift, ...deferred.map(({ change }) => change)]
    .flatMap(({ address, previousAddress }) => [address, previousAddress])
    .map((address) => formatAbsResourceInstance(address));
  // All addresses are visited, so that their keys are also recognized in references, which name no block.
  return addresses.filter((address) => hideKeys(address, project) !== address).length > 0;
}

/** Replace the secret keys in every string of plain data. */
export function hideKeysIn<Data>(data: Data, project: KeyedProject): Data {
  const shownKey = (key: string): string => marksOf(project)?.shownKey(key, "", project.root) ?? key;
  // A reference writes a key as an attribute if it can.
  const hide = (text: string): string =>
    hideKeys(text, project).replace(/\.([\p{L}\d_-]+)/gu, (step, name: string) => {
      const shown = shownKey(name);
      return shown === name ? step : `["${shown}"]`;
    });
  // A line of the JSON log repeats the bare key after the address.
  const hideMember = (name: string, text: string): string => (name === "resource_key" ? shownKey(text) : hide(text));
  return JSON.parse(JSON.stringify(data, (name, each) => (typeof each === "string" ? hideMember(name, each) : each)));
}

type Changes = Pick<PlanDocument, "resource_changes" | "resource_drift" | "deferred_changes">;
type Change = NonNullable<Changes["resource_changes"]>[number];

/** Replace the secret keys in the addresses of a plan document. `originals` receives the change behind each result. */
export function hideKeysInChanges<Document extends Changes>(
  document: Document,
  project: KeyedProject,
  originals?: Map<Change, Change>,
): Document {
  const hideIn = (change: Change): Change => {
    const { address, previous_address, module_address, index, type, name } = change;
    const hidden = {
      ...change,
      address: hideKeys(address, project),
      ...(previous_address && { previous_address: hideKeys(previous_address, project) }),
      ...(module_address && { module_address: hideKeys(module_address, project) }),
      ...(typeof index === "string" && {
        index: marksOf(project)?.shownKey(index, `${type}.${name}`, project.root) ?? index,
      }),
    };
    originals?.set(hidden, change);
    return hidden;
  };
  const { resource_changes: changes, resource_drift: drift, deferred_changes: deferred } = document;
  return {
    ...document,
    ...(changes && { resource_changes: changes.map(hideIn) }),
    ...(drift && { resource_drift: drift.map(hideIn) }),
    ...(deferred && {
      deferred_changes: deferred.map((each) => ({ ...each, resource_change: hideIn(each.resource_change) })),
    }),
  };
}

export function hideKeysInReview(reviewed: ReviewedPlan, project: KeyedProject): ReviewedPlan {
  const { details, notes, findings } = reviewed;
  if (details === undefined) return reviewed;
  const { document, dependencies } = details;
  const originals = new Map<Change, Change>();
  return {
    ...reviewed,
    notes: hideKeysIn(notes, project),
    findings: findings.map((each) => hideKeysInDiagnostic(each, project)),
    details: {
      ...details,
      document: hideKeysInChanges(document, project, originals),
      causesOf: (change) => hideKeysIn(details.causesOf(originals.get(change) ?? change), project),
      outputCausesOf: (name, keys) => hideKeysIn(details.outputCausesOf(name, keys), project),
      ...(dependencies && { dependencies: new Map(hideKeysIn([...dependencies], project)) }),
    },
  };
}

/** An address quotes a key as JSON does, and also doubles the first character of `${` and `%{`. */
function unquote(quoted: string): string {
  try {
    return String(JSON.parse(quoted)).replace(/([$%])\1\{/g, "$1{");
  } catch {
    return quoted.slice(1, -1);
  }
}
