import {
  asMap,
  dynamicNull,
  dynamicUnknown,
  mapValue,
  nullValue,
  objectValue,
  string,
  stringValue,
  type Value,
} from "@landform/cty";
import type { PolicySet } from "./policy-set.js";
import type { Subject } from "./subjects.js";

type NamesByKind = Readonly<Record<Subject["kind"], readonly string[]>>;

export const subjectNames: NamesByKind = {
  resource: ["attrs", "prior_attrs", "meta"],
  provider: ["attrs", "meta"],
  module: ["meta"],
};

export const metaNames: NamesByKind = {
  resource: ["module_path", "operation", "provider_type", "type"],
  provider: ["alias", "name", "namespace", "source", "type", "version"],
  module: ["address", "source", "version"],
};

export function workspaceMeta(tags: Readonly<Record<string, string>>): PolicySet["hostedMeta"] {
  const values = new Map(Object.entries(tags).map(([name, text]) => [name, stringValue(text)]));
  const empty = stringValue("");
  return {
    tfe_stack: objectValue({ deployment_group: empty, deployment_name: empty, stack_name: empty }),
    tfe_workspace: objectValue({ tags: mapValue(string, values) }),
  };
}

/** The values of `subjectNames`. */
export function valuesOf(subject: Subject, { hostedMeta }: PolicySet): ReadonlyMap<string, Value> {
  const absent = Object.fromEntries(metaNames[subject.kind].map((name) => [name, nullValue(string)]));
  const implied = Object.fromEntries(
    Object.entries(impliedMeta(subject)).map(([name, text]) => [name, stringValue(text)]),
  );
  const values = new Map<string, Value>([
    ["meta", objectValue({ ...absent, ...hostedMeta, ...implied, ...subject.meta })],
  ]);
  if (subject.kind === "provider") values.set("attrs", subject.attrs ?? dynamicUnknown);
  if (subject.kind === "resource") {
    values.set("attrs", subject.attrs ?? withNulls(subject.priorAttrs));
    values.set("prior_attrs", subject.priorAttrs ?? dynamicNull);
  }
  return values;
}

function impliedMeta(subject: Subject): Readonly<Record<string, string>> {
  if (subject.kind === "module") return { address: subject.address, source: subject.source };
  const { type } = subject;
  if (subject.kind === "provider") return { name: type, type };
  return { module_path: ".", operation: subject.operation, provider_type: type.split("_")[0] ?? type, type };
}

/** A deleted object has all its attributes, and each is null. */
function withNulls(prior: Value | undefined): Value {
  if (prior?.kind !== "known") return dynamicNull;
  return objectValue(new Map([...asMap(prior)].map(([name, { type }]) => [name, nullValue(type)])));
}
