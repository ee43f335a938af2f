import { stringValue } from "@landform/cty";
import {
  type Attribute,
  type Block,
  defineDataSource,
  defineProvider,
  defineResource,
  isUnknown,
  type ProviderDefinition,
  type SchemaDefinition,
} from "@landform/provider-sdk";
import { isObject } from "../stacks/comparable.js";
import { type Choices, createChoices } from "./choices.js";
import { randomData } from "./random-data.js";
import { hasDataSource } from "./random-schema.js";

/** The new value of an attribute; `undefined` keeps it. */
type Rewrite = (attribute: Attribute, value: unknown, choices: Choices) => unknown;

/**
 * A provider with one resource type for each schema. It stores nothing and gives equal answers to equal requests,
 * so two tools can use it at once. While `drift` gives a seed, a read finds some attributes changed.
 */
export function generatedProvider(
  schemas: ReadonlyMap<string, SchemaDefinition>,
  drift: () => string | undefined,
): ProviderDefinition {
  const resources = [...schemas].map(([type, schema]) => {
    const choices = createChoices(type);
    return defineResource({
      type,
      schema,
      create: ({ planned }) => rewriteObject(schema, planned, computed, choices),
      update: ({ planned }) => rewriteObject(schema, planned, computed, choices),
      read: ({ prior }) => {
        const seed = drift();
        return seed === undefined ? prior : rewriteObject(schema, prior, drifted, choices.at(seed));
      },
    });
  });
  const dataSources = [...schemas]
    .filter(([, schema]) => hasDataSource(schema))
    .map(([type, schema]) => defineDataSource({ type, schema, read: ({ config }) => config }));
  return defineProvider({ name: "gen", version: "1.0.0", resources, dataSources });
}

/** Attributes of any type reach hooks as the engine's own values. */
const computed: Rewrite = (attribute, value, choices) =>
  isUnknown(value) || (isObject(value) && value.kind === "unknown") ? madeUp(attribute, choices) : undefined;

const drifted: Rewrite = (attribute, _, choices) =>
  attribute.nested === undefined && choices.chance("drifts", 0.3) ? madeUp(attribute, choices) : undefined;

function madeUp({ nested, valueType: { type } }: Attribute, choices: Choices): unknown {
  if (nested === undefined) return type.kind === "dynamic" ? stringValue("any") : randomData(type, choices);
  const object = rewriteObject(nested.members, {}, (inner, _, own) => madeUp(inner, own), choices);
  return { single: object, list: [object], set: [object], map: { a: object } }[nested.nesting];
}

function rewriteObject(
  members: SchemaDefinition,
  object: Readonly<Record<string, unknown>>,
  rewrite: Rewrite,
  choices: Choices,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(members).map(([name, member]) => [
      name,
      rewriteMember(member, object[name], rewrite, choices.at(name)),
    ]),
  );
}

function rewriteMember(member: Attribute | Block, value: unknown, rewrite: Rewrite, choices: Choices): unknown {
  const rewritten = member.kind === "attribute" ? rewrite(member, value, choices) : undefined;
  const nested =
    member.kind === "attribute" ? member.nested : { nesting: member.schema.nesting, members: member.members };
  if (rewritten !== undefined || nested === undefined) return rewritten ?? value;
  const element = (one: unknown) => (isObject(one) ? rewriteObject(nested.members, one, rewrite, choices) : one);
  if (Array.isArray(value)) return value.map(element);
  if (nested.nesting !== "map" || !isObject(value)) return element(value);
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, element(one)]));
}
