// A backend's schema has the arguments of all releases of a tool. What a release reads back has to have only its own.
import {
  asList,
  attributeOf,
  convert,
  isConversionError,
  listOf,
  listValue,
  nullValue,
  objectOf,
  objectValue,
  setOf,
  setValue,
  string,
  type Type,
  type Value,
} from "@landform/cty";
import { isRecord } from "@landform/diagnostics";
import { hasBackendArgument, hasFeature, type ToolRelease } from "@landform/dialect";
import { impliedType } from "@landform/schema";
import type { BackendType } from "../backend.js";

/** A value, and the type with which to encode it. They differ where the schema takes any type. */
export interface TypedArguments {
  readonly value: Value;
  readonly type: Type;
}

/** The arguments that all of `releases` have, and any other that is set. Those that `config` lacks become null. */
export function argumentsOfReleases(
  backend: BackendType,
  config: Value,
  releases: readonly ToolRelease[],
): TypedArguments {
  const isKept = (path: string) => releases.every((release) => hasBackendArgument(release, backend.name, path));
  return select({ value: config, type: impliedType(backend.schema) }, "", isKept);
}

/** Gives `exec` and `tags` the types that `release` has for them. */
export function withTypesOfRelease(given: TypedArguments, release: ToolRelease): TypedArguments {
  if (!hasFeature(release, "olderBackendTypes")) return given;
  const withList = changeMember(given, "exec", asBlockList);
  return changeMember(withList, "workspaces", (workspaces) => changeMember(workspaces, "tags", asTextSet));
}

/** The reverse of `withTypesOfRelease`, for the JSON of a value that should have the type `wanted`. */
export function withCurrentTypes(json: unknown, wanted: Type | undefined): unknown {
  if (wanted?.kind === "dynamic" && Array.isArray(json)) return { value: json, type: ["set", "string"] };
  if (wanted?.kind !== "object") return json;
  if (Array.isArray(json)) return json[0] ?? null;
  if (!isRecord(json)) return json;
  const members = Object.entries(json).map(([name, each]) => [
    name,
    withCurrentTypes(each, wanted.attributes.get(name)),
  ]);
  return Object.fromEntries(members);
}

function select(given: TypedArguments, prefix: string, isKept: (path: string) => boolean): TypedArguments {
  if (given.value.kind !== "known") return given;
  if (given.type.kind === "set")
    return selectInBlock(given, given.type.element, (block) => select(block, prefix, isKept));
  if (given.type.kind !== "object") return given;
  const kept = membersOf(given).filter(([name, { value }]) => value.kind !== "null" || isKept(prefix + name));
  return objectWith(kept.map(([name, member]) => [name, select(member, `${prefix}${name}.`, isKept)]));
}

/** A nested block that may occur once is a set of one object. Larger sets, which only state stores have, stay whole. */
function selectInBlock(given: TypedArguments, type: Type, selectIn: (block: TypedArguments) => TypedArguments) {
  const [value, ...others] = asList(given.value);
  if (value === undefined || others.length > 0 || type.kind !== "object") return given;
  const block = selectIn({ value, type });
  return { value: setValue(block.type, [block.value]), type: setOf(block.type) };
}

function changeMember(given: TypedArguments, changed: string, change: (member: TypedArguments) => TypedArguments) {
  if (given.value.kind !== "known" || given.type.kind !== "object") return given;
  return objectWith(membersOf(given).map(([name, member]) => [name, name === changed ? change(member) : member]));
}

function asBlockList({ value, type }: TypedArguments): TypedArguments {
  if (type.kind !== "object") return { value, type };
  return { value: listValue(type, value.kind === "null" ? [] : [value]), type: listOf(type) };
}

/** A map of tags stays as it is. */
function asTextSet(given: TypedArguments): TypedArguments {
  const value = convert(given.value, setOf(string));
  return isConversionError(value) ? given : { value, type: setOf(string) };
}

type Member = readonly [name: string, member: TypedArguments];

function membersOf({ value, type }: TypedArguments): readonly Member[] {
  const types = type.kind === "object" ? [...type.attributes] : [];
  return types.map(([name, each]) => [name, { value: attributeOf(value, name) ?? nullValue(each), type: each }]);
}

function objectWith(members: readonly Member[]): TypedArguments {
  return {
    value: objectValue(new Map(members.map(([name, { value }]) => [name, value]))),
    type: objectOf(new Map(members.map(([name, { type }]) => [name, type]))),
  };
}
