// What the fixtures for one resource instance share. Each of them adds a provider and a notation for its steps.
import { parseAbsResourceInstance } from "@landform/addrs";
import { allResources } from "@landform/config";
import type { Value } from "@landform/cty";
import { DiagnosticList, noBytes } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { impliedType, type Schema } from "@landform/schema";
import { loadFiles } from "../../packages/run/engine/src/testing/engine-fixture.js";

/** The root module with `source`, and its first resource block. */
export async function loadResource(source: string, dialect: Dialect) {
  const root = await loadFiles({ "main.tf": source }, dialect);
  const [config] = allResources(root.module);
  return { root, config };
}

/** The instance at the address `declared.name`. `members` complete or replace those of its block. */
export function resourceInstance(declared, schema: Schema, members) {
  const address = parseAbsResourceInstance(declared.name);
  const events = [];
  const block = {
    typeName: address.resource.type,
    schema,
    type: impliedType(schema.block),
    capabilities: {},
    dependencies: [],
    createBeforeDestroy: false,
    rules: [],
    functions: { settle: (work) => work() },
    emit: (event) => events.push(event),
    ...members,
  };
  return { instance: { ...declared, address, block }, events, diags: new DiagnosticList() };
}

/** An object of the state, after it is decoded. */
export function decodedObject(value: Value, metadata = {}) {
  return { status: "ready", value, private: noBytes, dependencies: [], createBeforeDestroy: false, ...metadata };
}

export const summariesOf = ({ items }: DiagnosticList) => items.map(({ summary }) => summary);
