import { formatAbsResourceInstance } from "@landform/addrs";
import { isSecret, type Value, walkValue } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { confidentialTexts } from "@landform/hcl";
import { createSecretMasker, isPlainWord, textsIn } from "@landform/plan";
import { markSensitive } from "@landform/schema";
import { decodeObject, isObjectError } from "@landform/state";
import { knownTypes, type PlanToCheck } from "./plan-to-check.js";
import type { PolicyInput } from "./policy-input.js";
import type { Slot } from "./slot.js";

/** A policy gets values without marks, as a provider does, so its findings are searched for the secrets that it has read. */
export function maskFindings(
  findings: readonly Diagnostic[],
  subject: PlanToCheck,
  { slots, whole, ranges, isExported }: PolicyInput,
): readonly Diagnostic[] {
  if (findings.length === 0) return [];
  const { plan } = subject;
  const secrets = [
    ...[...slots.values()].flatMap((slot) => secretsIn(slot, isExported ? [slot.planned, ...slot.shown] : slot.shown)),
    ...(isExported ? storedSecrets(subject) : []),
    ...whole.modules.flatMap(({ source }) => credentialsIn(source)),
  ];
  const names = plan.changes.flatMap(({ address: { resource }, previousAddress }) => [
    `${resource.type}.${resource.name}`,
    formatAbsResourceInstance(previousAddress),
  ]);
  const { maskMessage } = createSecretMasker(secrets, [...ranges.keys(), ...names, ...knownTypes(subject)]);
  return findings.map((finding) => ({ ...finding, detail: maskMessage(finding.detail) }));
}

function secretsIn({ options }: Slot, values: readonly Value[]): readonly string[] {
  const { schema, isSecret: isUnmarkedSecret } = options;
  const secrets: Value[] = [];
  for (const value of values) {
    walkValue(schema === undefined ? value : markSensitive(value, schema), (path, part) => {
      const step = path.at(-1);
      const isUnmarked = step?.kind !== "index" && isUnmarkedSecret?.(step?.name) === true;
      const isHidden = isSecret(part.marks) || part.marks.has("ephemeral") || isUnmarked;
      if (isHidden) secrets.push(part);
      return !isHidden;
    });
  }
  // A schema also calls ordinary values sensitive, such as the name of a stage in a parameter.
  return secrets.flatMap(textsIn).filter((text) => schema === undefined || !isPlainWord(text));
}

/** The JSON plan also has both states, with objects that have no change. */
function storedSecrets({ plan, schemasOf }: PlanToCheck): readonly string[] {
  const resources = [plan.previousRunState, plan.priorState].flatMap(({ resources }) => [...resources.values()]);
  const values = resources.flatMap(({ provider, resource: { mode, type }, instances }) => {
    const schemas = schemasOf(provider.provider);
    const schema = (mode === "data" ? schemas?.dataSources : schemas?.resourceTypes)?.get(type);
    return [...instances.values()].flatMap(({ current }) => {
      const object = current && schema && decodeObject(current, { schema });
      return object === undefined || isObjectError(object) ? [] : [object.value];
    });
  });
  const deferred = plan.deferred.map(({ change }) => change.change.after);
  return [...values, ...deferred].flatMap(confidentialTexts).filter((text) => !isPlainWord(text));
}

export function credentialsIn(moduleSource: string): readonly string[] {
  return Array.from(moduleSource.matchAll(sourceCredential), ([secret]) => secret);
}

/** A password in a module's URL, a token in the place of its user, or a secret query parameter. */
const sourceCredential =
  /(?<=:\/\/[^/@:]*:)[^/@]+(?=@)|(?<=https?:\/\/)[^/@:]+(?=@)|(?<=[?&][\w-]*(?:sshkey|secret|token|signature|sig)=)[^&]+/gi;
