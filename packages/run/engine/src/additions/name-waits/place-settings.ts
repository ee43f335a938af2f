// The settings of a provider that say where it works.

import { type Type, type Value, walkValue } from "@landform/cty";
import { scalarOf } from "../common/object-names.js";

/** Two configurations work in different places if a setting of one of these kinds differs, or if only one has the kind. */
const kinds = {
  region: /^region$/,
  account:
    /^(?:(?:account|project|subscription|tenant|organization)(?:_id|_name)?|allowed_account_ids|role_arn|owner)$/,
  host: /^(?:host(?:name)?|address|server|endpoints?|(?:(?:base|api|server)_)?url)$/,
  port: /^port$/,
  context: /^config_context(?:_cluster)?$/,
};
/** A Kubernetes configuration file counts only if both name one. */
const fileSetting = /^config_paths?$/;
/** AWS's token service and Helm's registries are only for signing in, so their addresses do not say where objects are. */
const signInSetting = /^(?:sts|registry|registries)$/;

/** The facts of `placeFacts` that say nothing about a global object. */
export const regionFacts = ["region", "has region"];

interface Setting {
  /** The attributes that lead to it, as `kubernetes` and `host` do in Helm's settings. */
  readonly names: readonly string[];
  readonly value: Value;
}

/** A name and a text. Two configurations work in different places if they have different texts for one name. */
type Fact = readonly [name: string, text: string];

/** Where a provider with these settings works. A fact that depends on an unknown value is left out. */
export function placeFacts(settings: Value, homeDirectory?: string): readonly Fact[] {
  const given = givenSettings(settings);
  const values = [...Map.groupBy(given, ({ names }) => names.join(".").replace("config_paths", "config_path"))];
  return [...values.flatMap(([name, found]) => valueFacts(name, found, homeDirectory)), ...presenceFacts(given)];
}

/** The settings that are neither null nor empty, and the blocks that are unknown. */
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
  // Several values, such as the allowed accounts, prove nothing.
  return texts.length === 1 && Object.values(kinds).some(isOf) ? texts.map((text) => [name, canonical(text)]) : [];
}

/** Whether each kind is set. An unknown value may still be null, and an unknown block may hold any setting. */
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

/** Providers expand `~`, so `~/.kube/config` is the same file with and without `pathexpand`. */
function canonicalFile(file: string, homeDirectory = "~"): string {
  const expanded = file.replace(/^~(?=[/\\])/, () => homeDirectory);
  return expanded.replace(/[/\\]+/g, "/").replace(/^\.\//, "");
}

/** Two roles of one account reach the same objects, as do two spellings of one host. */
function canonical(text: string): string {
  if (text.startsWith("arn:")) return text.split(":")[4] ?? text;
  return text.toLowerCase().replace("localhost", "127.0.0.1").replace(/\/$/, "");
}
