import { type StateAddress, type StateLocation, stateLocation } from "@landform/backends";
import {
  asMap,
  asString,
  attributeOf,
  dynamicNull,
  dynamicUnknown,
  objectValue,
  string,
  stringValue,
  unknownValue,
  type Value,
  withoutMarksDeep,
} from "@landform/cty";
import type { OutputState } from "@landform/state";
import type { stateReaderTypes } from "../find/module-outline.js";

type Outputs = ReadonlyMap<string, OutputState>;
type Argument = (name: string) => Value | undefined;
type StateContext = Pick<StateAddress, "directory" | "env">;

/** A type of data source that reads the outputs of a state. */
export interface StateReader {
  /** The attribute that holds all outputs. */
  readonly attribute: string;
  /** Finds the state that a data source reads. Returns undefined if its arguments are not known well enough. */
  readonly locate: (argument: Argument, place: StateContext) => StateLocation | undefined;
  /** The result that the data source will have once `outputs` are stored. */
  readonly result: (config: Value, outputs: Outputs) => Value;
}

export const stateReaders: ReadonlyMap<string, StateReader> = new Map<(typeof stateReaderTypes)[number], StateReader>([
  ["terraform_remote_state", { attribute: "outputs", locate: remoteStateLocation, result: remoteStateResult }],
  ["tfe_outputs", { attribute: "values", locate: workspaceLocation, result: workspaceResult }],
]);

function remoteStateLocation(argument: Argument, { directory, env }: StateContext): StateLocation | undefined {
  const [type, workspace] = ["backend", "workspace"].map((name) => {
    const value = withoutMarksDeep(argument(name) ?? dynamicNull).value;
    if (value.kind === "null") return "default";
    return value.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
  });
  if (type === undefined || workspace === undefined) return undefined;
  return stateLocation({ type, workspace, config: argument("config") ?? dynamicNull, directory, env });
}

function remoteStateResult(config: Value, planned: Outputs): Value {
  const defaults = attributeOf(config, "defaults");
  const outputs = new Map(defaults?.kind === "known" ? asMap(defaults) : []);
  for (const [name, { value }] of planned) outputs.set(name, value);
  return objectValue(new Map(asMap(config)).set("outputs", objectValue(outputs)));
}

/** The location of the workspace that `tfe_outputs` reads. Any host matches, since the host is set on the provider. */
function workspaceLocation(argument: Argument, place: StateContext): StateLocation | undefined {
  const workspace = withoutMarksDeep(argument("workspace") ?? dynamicUnknown).value;
  const given = argument("organization");
  const fallback = place.env.TFE_ORGANIZATION;
  const defaultOrganization = fallback ? stringValue(fallback) : dynamicUnknown;
  const organization = given && given.kind !== "null" ? given : defaultOrganization;
  if (workspace.kind !== "known" || workspace.type.kind !== "string") return undefined;
  const config = objectValue(new Map([["organization", organization]]));
  const location = stateLocation({ ...place, type: "remote", config, workspace: asString(workspace) });
  return location && { ...location, server: "" };
}

function workspaceResult(config: Value, planned: Outputs): Value {
  const valuesOf = (outputs: readonly (readonly [string, { readonly value: Value }])[]): Value =>
    objectValue(new Map(outputs.map(([name, { value }]) => [name, value])));
  const computed = new Map([
    ["id", unknownValue(string)],
    ["values", valuesOf([...planned])],
    ["nonsensitive_values", valuesOf([...planned].filter(([, { sensitive }]) => !sensitive))],
  ]);
  return objectValue(new Map([...asMap(config)].map(([name, value]) => [name, computed.get(name) ?? value])));
}
