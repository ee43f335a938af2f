import { stringValue, transformValue, type Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import { createSecretMasker, maskDiagnostic, type SecretMasker, textOf } from "@landform/plan";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { remoteStatesIn, unreadStates } from "../plan/find-received-secrets.js";
import { hideKeysInDiagnostic, hideKeysInEvent } from "../plan/hidden-keys.js";
import { knownAddresses } from "../plan/known-addresses.js";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import type { Project } from "../project.js";
import type { PlanRequest, RunHooks } from "./plan-request.js";

/**
 * `hooks` that receive events and diagnostics without the texts of `secrets` and without secret instance keys. The engine
 * has dealt with marked values.
 */
export function maskedHooks(hooks: RunHooks, { project, secrets = [], earlierPlan }: PlanRequest): RunHooks {
  const keyed = project.showSensitive === true ? { root: project.root } : project;
  const maskerFor = (state: State | undefined, plan: ProjectPlan | undefined): SecretMasker =>
    createSecretMasker(secrets, secrets.length === 0 ? [] : knownAddresses(project.root, state, plan));
  let masker = maskerFor(undefined, earlierPlan);
  const masked = (diagnostics: readonly Diagnostic[]) =>
    diagnostics.map((each) => hideKeysInDiagnostic(maskDiagnostic(each, masker), keyed));
  const shown = (event: EngineEvent): EngineEvent =>
    secrets.length === 0 ? hideKeysInEvent(event, keyed) : maskEvent(hideKeysInEvent(event, keyed), masker);
  const { showPlan } = hooks;
  return {
    ...hooks,
    report: (diagnostics, step) => hooks.report(masked(diagnostics), step),
    watch(operation, work) {
      const [state, plan] = operation.kind === "plan" ? [operation.state] : [operation.plan.priorState, operation.plan];
      masker = maskerFor(state, plan);
      if (operation.kind !== "plan" || !holdsBackKeys(project, operation.state))
        return hooks.watch(operation, (listener) => work((event) => listener(shown(event))));
      return hooks.watch(operation, async (listener) => {
        const held: EngineEvent[] = [];
        const result = await work((event) => (hasStringKey(event) ? void held.push(event) : listener(shown(event))));
        const areKeysPlain =
          !project.otherStates?.marks?.hasSecretSource && unreadStates(project, operation.state).length === 0;
        if (areKeysPlain) for (const event of held) listener(shown(event));
        return result;
      });
    },
    ...(showPlan && { showPlan: (planned, findings) => showPlan(planned, masked(findings)) }),
  };
}

/**
 * Without a record, only the finished plan tells which stored keys read-only mode may show. Until then, progress with
 * a key is held back, and it is dropped if the root can read a secret.
 */
function holdsBackKeys({ env, otherStates }: Project, state: State): boolean {
  const marks = otherStates?.marks;
  if (!isReadOnlyMode(env) || marks === undefined || marks.hasCurrentRecord || state.resources.size === 0) return false;
  return marks.hasSecretSource || remoteStatesIn(state).length > 0;
}

function hasStringKey(event: EngineEvent): boolean {
  return "address" in event && [...event.address.module, event.address].some(({ key }) => typeof key === "string");
}

/** Mask the texts that providers and programs put in an event: ids, messages and output. */
export function maskEvent(event: EngineEvent, { maskMessage }: Pick<SecretMasker, "maskMessage">): EngineEvent {
  switch (event.kind) {
    case "invocationProgress":
    case "invocationFailed":
      return { ...event, message: maskMessage(event.message) };
    case "provisionOutput":
      return { ...event, output: maskMessage(event.output ?? "") };
    case "importPrepare":
    case "importFound":
    case "importStart":
    case "importDone":
      return {
        ...event,
        id: maskMessage(event.id),
        ...(event.identity && { identity: maskStrings(event.identity, maskMessage) }),
      };
    default:
      return "id" in event && event.id ? { ...event, id: { ...event.id, value: maskMessage(event.id.value) } } : event;
  }
}

function maskStrings(value: Value, mask: (text: string) => string): Value {
  return transformValue(value, (_, part) => {
    const text = part.type.kind === "string" ? textOf(part) : "";
    const masked = mask(text);
    return masked === text ? part : stringValue(masked);
  });
}
