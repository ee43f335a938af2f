import {
  isJsonArray,
  isJsonObject,
  type Json,
  type ModuleValues,
  type ResourceValues,
  type StateDocument,
} from "@landform/json-output";
import { createSecretMasker, resourceMatcher, type SecretMasker } from "@landform/plan";
import { maskJson, numberText } from "./mask-document.js";
import { flagSecretKeys, hasSecretKey } from "./secret-keys.js";

/** `document` for people, with the unmarked copies of its sensitive values masked. */
export function maskState(document: StateDocument): StateDocument {
  if (document.values === undefined) return document;
  const { outputs, root_module } = document.values;
  const resources = resourcesIn(root_module);
  const isResource = resourceMatcher(resources.map(({ values = {} }) => Object.keys(values)));
  const secrets = [
    ...resources.flatMap(secretsOf),
    ...Object.values(outputs ?? {}).flatMap(({ value, sensitive }) => flaggedTexts(value, sensitive, isResource)),
  ];
  if (secrets.length === 0) return document;
  const masker = createSecretMasker(secrets);
  const masked = Object.entries(outputs ?? {}).map(([name, output]) => [
    name,
    output.value === undefined
      ? output
      : {
          ...output,
          value: maskJson(output.value, masker),
          sensitive: output.sensitive || hasSecretKey(output.value, masker),
        },
  ]);
  const values = {
    ...(outputs && { outputs: Object.fromEntries(masked) }),
    root_module: maskModule(root_module, masker),
  };
  return { ...document, values };
}

/** As `maskState`, for one object. */
export function maskResource(
  resource: ResourceValues,
  masker: SecretMasker = createSecretMasker(secretsOf(resource)),
): ResourceValues {
  const values = resource.values && maskJson(resource.values, masker);
  const flags = flagSecretKeys(resource.sensitive_values, [values], masker);
  return isJsonObject(values) ? { ...resource, values, ...(flags && { sensitive_values: flags }) } : resource;
}

function maskModule(module: ModuleValues, masker: SecretMasker): ModuleValues {
  const { resources, child_modules } = module;
  return {
    ...module,
    ...(resources && { resources: resources.map((each) => maskResource(each, masker)) }),
    ...(child_modules && { child_modules: child_modules.map((each) => maskModule(each, masker)) }),
  };
}

function resourcesIn({ resources = [], child_modules = [] }: ModuleValues): readonly ResourceValues[] {
  return [...resources, ...child_modules.flatMap(resourcesIn)];
}

function secretsOf({ values, sensitive_values }: ResourceValues): readonly string[] {
  return flaggedTexts(values, sensitive_values);
}

/** The texts in `value` at or below the places where `flags` is `true`, except in objects whose keys are `isSkipped`. */
function flaggedTexts(
  value: Json | undefined,
  flags: Json | undefined,
  isSkipped: (keys: readonly string[]) => boolean = () => false,
): readonly string[] {
  if (value === undefined || !flags) return [];
  const inMember = (member: Json, own: Json | undefined) => flaggedTexts(member, flags === true || own, isSkipped);
  if (isJsonArray(value)) return value.flatMap((each, index) => inMember(each, isJsonArray(flags) && flags[index]));
  if (!isJsonObject(value)) return flags === true ? [typeof value === "string" ? value : numberText(value)] : [];
  if (isSkipped(Object.keys(value))) return [];
  return Object.entries(value).flatMap(([key, each]) => inMember(each, isJsonObject(flags) && flags[key]));
}
