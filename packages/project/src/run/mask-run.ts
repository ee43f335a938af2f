import { stringValue, transformValue, type Value } from "@landform/cty";
import { type Diagnostic, memoize } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import {
  createSecretMasker,
  isPlainWord,
  maskDiagnostic,
  type SecretMasker,
  stateSecrets,
  textOf,
  textsIn,
} from "@landform/plan";
import type { State } from "@landform/state";
import { knownAddresses } from "../plan/known-addresses.js";
import type { ProjectPlan } from "../plan/plan-origin.js";
import { planSecrets } from "../plan/plan-secrets.js";
import type { PlanRequest } from "./plan-request.js";

/** What a run has seen so far. */
interface SecretSources {
  readonly state?: State | undefined;
  readonly plan?: ProjectPlan | undefined;
}

type MaskedRun = Pick<PlanRequest, "project" | "variables">;

function runSecrets({ project, variables }: MaskedRun, { state, plan }: SecretSources): readonly string[] {
  if (project.showSensitive === true || project.env.LANDFORM_SHOW_COPIES === "1") return [];
  const inputs = [...project.root.module.variables].flatMap(([name, variable]) =>
    variable.sensitive || variable.ephemeral ? (variables.get(name)?.value ?? variable.default ?? []) : [],
  );
  return [
    ...inputs.flatMap(textsIn),
    ...(state ? stateSecrets(state) : []),
    ...(plan ? planSecrets(plan, project.root) : []),
  ];
}

/** Mask the copies of a run's secrets in its diagnostics. A plain word is masked only in one that evidently shows values. */
export function maskRunDiagnostics(
  diagnostics: readonly Diagnostic[],
  run: MaskedRun,
  sources: SecretSources,
): readonly Diagnostic[] {
  const secrets = diagnostics.length === 0 ? [] : runSecrets(run, sources);
  if (secrets.length === 0) return diagnostics;
  const addresses = [
    ...knownAddresses(run.project.root, sources.state, sources.plan),
    ...diagnostics.flatMap(({ address }) => address ?? []),
  ];
  const all = createSecretMasker(secrets, addresses);
  const distinctive = createSecretMasker(
    secrets.filter((secret) => !isPlainWord(secret)),
    addresses,
  );
  return diagnostics.map((each) =>
    maskDiagnostic(each, each.values?.some(({ statement }) => all.hasSecret(statement)) ? all : distinctive),
  );
}

/** A listener that passes on events without the copies of a run's secrets. */
export function maskingListener(
  listener: (event: EngineEvent) => void,
  run: MaskedRun,
  sources: SecretSources,
): (event: EngineEvent) => void {
  const maskerFor = memoize((known: SecretSources) => createSecretMasker(runSecrets(run, known)));
  return (event) => listener(maskEvent(event, { maskMessage: (text) => maskerFor(sources).maskMessage(text) }));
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
