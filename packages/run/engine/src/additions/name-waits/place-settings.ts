// Extracts the provider settings that say where a provider manages its objects, such as the region, account or host.
// Objects in different places can have the same name.

import { type Type, type Value, walkValue } from "@landform/cty";
import { scalarOf } from "../common/object-names.js";

/**
 * Patterns for the names of provider settings that select a place, by kind. Two provider configurations work in
 * different places if such a setting differs, or if only one of them has a setting of that kind.
 */
const kinds = {
  region: /^region$/,
  account:
    /^(?:(?:account|project|subscription|tenant|organization)(?:_id|_name)?|allowed_account_ids|role_arn|owner)$/,
  host: /^(?:host(?:name)?|address|server|endpoints?|(?:(?:base|api|server)_)?url)$/,
  port: /^port$/,
  context: /^config_context(?:_cluster)?$/,
};
/** The path of a kubeconfig file. It distinguishes two provider configurations only if both set it. */
const fileSetting = /^config_paths?$/;
/**
 * The settings for AWS's token service and Helm's registries. They are only used for signing in, so their addresses do
 * not say where objects are.
 */
const signInSetting = /^(?:sts|registry|registries)$/;

/** The names of the facts about a provider's region. They are ignored for a global object, such as an IAM role. */
export const regionFacts = ["region", "has region"];

interface Setting {
  /** The attribute names on the path to the setting, such as `["kubernetes", "host"]` in the Helm provider. */
  readonly names: readonly string[];
  readonly value: Value;
}

/**
 * One fact about where a provider works, such as `["region", "eu-west-1"]`. Two provider configurations work in
 * different places if they have different texts under the same name.
 */
type Fact = readonly [name: string, text: string];

/**
 * List the facts about where a provider with these settings works, such as its region and account. A fact that depends
 * on an unknown value is left out.
 */
export function placeFacts(settings: Value, homeDirectory?: string): readonly Fact[] {
  const given = givenSettings(settings);
  const values = [...Map.groupBy(given, ({ names }) => names.join(".").replace("config_paths", "config_path"))];
  return [...values.flatMap(([name, found]) => valueFacts(name, found, homeDirectory)), ...presenceFacts(given)];
}

/** The provider settings that are set: non-empty strings, numbers, and unknown values or blocks. */
function givenSettings(settings: Value): readonly Setting[] {
  const given: Setting[] = [];
  walkValue(settings, (path, value) => {
    const names = path.flatMap((step) => (step.kind === "attribute" ? step.name : []));
    if (names.some((name) => signInSetting.test(name))) return false;
    if (value.kind === "unknown" || scalarOf(value)) given.push({ names, value });
    return true;
  });
  return given;
}

function valueFacts(name: string, found: readonly Setting[], homeDirectory: string | undefined): readonly Fact[] {
  const texts = found.flatMap(({ value }) => scalarOf(value) ?? []);
  const isOf = (pattern: RegExp): boolean => found.some((setting) => matches(setting, pattern));
  if (texts.length < found.length) return [];
  if (isOf(fileSetting)) return [[name, texts.map((text) => canonicalFile(text, homeDirectory)).join()]];
  if (isOf(kinds.context)) return [[name, texts.join()]];
  // A setting with several values, such as `allowed_account_ids`, does not identify one place.
  return texts.length === 1 && Object.values(kinds).some(isOf) ? texts.map((text) => [name, canonical(text)]) : [];
}

/**
 * One fact for each kind of setting, such as `["has region", "yes"]`. The fact is left out if unknown values decide it:
 * an unknown setting may turn out null, and an unknown block may contain any setting.
 */
function presenceFacts(given: readonly Setting[]): readonly Fact[] {
  const hasUnknownBlock = given.some(({ value }) => isBlock(value.type));
  return Object.entries(kinds).flatMap(([kind, pattern]): readonly Fact[] => {
    const found = given.filter((setting) => matches(setting, pattern));
    if (found.some(({ value }) => value.kind === "known")) return [[`has ${kind}`, "yes"]];
    return found.length > 0 || hasUnknownBlock ? [] : [[`has ${kind}`, "no"]];
  });
}

function matches({ names }: Setting, pattern: RegExp): boolean {
  return names.some((name) => pattern.test(name));
}

function isBlock(type: Type): boolean {
  return "element" in type ? isBlock(type.element) : type.kind === "object" || type.kind === "dynamic";
}

/**
 * Normalize a file path for comparison. Providers expand `~`, so `~/.kube/config` is the same file with and without
 * `pathexpand`.
 */
function canonicalFile(file: string, homeDirectory = "~"): string {
  const expanded = file.replace(/^~(?=[/\\])/, () => homeDirectory);
  return expanded.replace(/[/\\]+/g, "/").replace(/^\.\//, "");
}

/**
 * Normalize a setting for comparison. A role's ARN becomes its account, because all roles of an account reach the same
 * objects. `localhost` becomes `127.0.0.1`.
 */
function canonical(text: string): string {
  if (text.startsWith("arn:")) return text.split(":")[4] ?? text;
  return text.toLowerCase().replace("localhost", "127.0.0.1").replace(/\/$/, "");
}
