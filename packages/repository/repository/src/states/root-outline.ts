import { existsSync } from "node:fs";
import path from "node:path";
import { missingArguments, type StateAddress, type StateLocation, stateLocation } from "@landform/backends";
import { parseFile } from "@landform/config";
import { dynamicUnknown, impliedValueFromJson, objectValue, stringValue, type Value, valuesEqual } from "@landform/cty";
import { hasErrors, isRecord, parseShape, shape } from "@landform/diagnostics";
import type { Block } from "@landform/hcl";
import { dataDirectoryName, dataDirectoryOf } from "@landform/installer";
import { textOfFile } from "../file-reader.js";
import {
  isLocalSource,
  type ModuleOutline,
  mergeOutlines,
  type OutlinedCall,
  outlineOfFile,
} from "../find/module-outline.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import type { RootSource } from "../root-source.js";
import { literalArguments } from "./literal-arguments.js";
import { stateReaders } from "./state-readers.js";

/**
 * A root's own state and the states that it reads, as far as its literal text shows without loading it. It may list
 * more states than loading finds, but never fewer.
 */
export interface RootOutline {
  /** The possible locations of the root's own state. Undefined if only loading the root can tell. */
  readonly states: readonly StateLocation[] | undefined;
  /** The locations of the states that the root reads. Undefined if only loading the root can tell. */
  readonly reads: readonly StateLocation[] | undefined;
  /** The calls of remote modules, if none is installed. `reads` does not cover these. */
  readonly missingModules: readonly OutlinedCall[];
}

export const unknownRootOutline: RootOutline = { states: undefined, reads: undefined, missingModules: [] };

export type Run = Pick<StateAddress, "directory" | "workspace" | "env">;

/** Read the outline of a root that is no Terragrunt unit. */
export function outlineOfRoot(root: RootSource, scanner: ModuleScanner): RootOutline {
  const { workspace, env = {} } = root.options;
  const directory = path.resolve(root.options.directory);
  const own = scanner.scan(directory).outline();
  if (!own.isComplete) return unknownRootOutline;
  const run = { directory, workspace, env };
  const declared = own.backends.length > 1 ? undefined : declaredStates(own.backends[0], root.backendConfig ?? [], run);
  const recorded = isInitialized(run) ? recordedStates(run) : [];
  const possible = declared && recorded && [...declared, ...recorded];
  const all = mergeOutlines([own, ...root.modules.map((module) => scanner.scan(module).outline())]);
  // A backend that lacks arguments could have any state.
  return { states: possible?.length ? possible : undefined, ...outlinedReads(all, run) };
}

/** The states that a root reads. `all` is the outline of its root module and its local modules. */
export function outlinedReads(all: ModuleOutline, run: Run): Omit<RootOutline, "states"> {
  const remoteCalls = all.calls.filter(({ source }) => source === undefined || !isLocalSource(source));
  const hasComputedCall = remoteCalls.some(({ source, version }) => source === undefined || version === undefined);
  const mayHaveInstalledModules = remoteCalls.length > 0 && isInitialized(run);
  if (!all.isComplete || hasComputedCall || mayHaveInstalledModules) return { reads: undefined, missingModules: [] };
  return {
    reads: locationsIfAllKnown(all.stateReaders.map((block) => stateReadBy(block, run))),
    missingModules: remoteCalls,
  };
}

function isInitialized({ directory, env }: Run): boolean {
  return existsSync(path.resolve(directory, dataDirectoryName(env)));
}

/** Whether two texts of a configuration file have a backend block with the same type and the same literal arguments. */
export function haveSameBackend(first: string, second: string, filename: string): boolean {
  const backendIn = (text: string): Value => {
    const [block] = outlineOfFile(Buffer.from(text), filename).backends;
    if (block === undefined) return dynamicUnknown;
    return objectValue({ type: stringValue(typeOf(block)), config: objectValue(literalArguments(block.body)) });
  };
  return valuesEqual(backendIn(first), backendIn(second)) === true;
}

function typeOf(backend: Block): string {
  return backend.labels[0] ?? backend.type;
}

/** The state that a backend block names together with `backendConfig`. Empty if arguments are missing. */
export function declaredStates(
  block: Block | undefined,
  backendConfig: readonly string[],
  run: Run,
): readonly StateLocation[] | undefined {
  if (block === undefined) return statesWithArguments("local", [], backendConfig, run);
  return statesWithArguments(typeOf(block), literalArguments(block.body), backendConfig, run);
}

/** Like `declaredStates`, for a backend of this type with these arguments. */
export function statesWithArguments(
  type: string,
  own: Iterable<readonly [string, Value]>,
  backendConfig: readonly string[],
  run: Run,
): readonly StateLocation[] | undefined {
  const values = new Map(own);
  for (const option of backendConfig) {
    const given = argumentsOfOption(option);
    if (given === undefined) return undefined;
    for (const [name, value] of given) values.set(name, value);
  }
  // Add an unknown argument, so that the location stays unknown for a backend type that is compared by all its
  // arguments, some of which only its schema knows.
  values.set("arguments of the schema", dynamicUnknown);
  const address = { type, config: objectValue(values), ...run };
  const location = stateLocation(address);
  if (location === undefined) return undefined;
  return missingArguments(address).length === 0 ? [location] : [];
}

/** The arguments in a `-backend-config` option, which is a file or `NAME=VALUE`. Undefined if it cannot be read. */
function argumentsOfOption(option: string): ReadonlyMap<string, Value> | undefined {
  const [, name, text = ""] = /^([^=]*)=(.*)$/s.exec(option) ?? [];
  if (name !== undefined) {
    const isExpression = /^\s*[[{]/.test(text);
    return new Map([[name.trim(), isExpression ? dynamicUnknown : stringValue(text.trim())]]);
  }
  const content = textOfFile(option);
  const { value, diagnostics } = parseFile(Buffer.from(content), option);
  return content === "" || hasErrors(diagnostics) ? undefined : literalArguments(value);
}

/** The state that the last `init` has set up, perhaps with `-backend-config` options of its own. */
function recordedStates(run: Run): readonly StateLocation[] | undefined {
  const file = dataDirectoryOf(run.directory, run.env).backendState;
  if (!existsSync(file)) return [];
  const hasBackend = shape.object({ backend: shape.object({ type: shape.text, config: isRecord }) });
  const backend = parseShape(textOfFile(file), hasBackend)?.backend;
  if (backend === undefined) return undefined;
  const config = impliedValueFromJson(JSON.stringify(backend.config), "takeLast");
  if (config.kind === "jsonError") return undefined;
  return locationsIfAllKnown([stateLocation({ type: backend.type, config, ...run })]);
}

function stateReadBy({ labels: [type = ""], body }: Block, { directory, env }: Run): StateLocation | undefined {
  const values = literalArguments(body);
  // A provider block can override the organization of the environment.
  const place = { directory, env: type === "tfe_outputs" ? {} : env };
  return stateReaders.get(type)?.locate((name) => values.get(name), place);
}

function locationsIfAllKnown(locations: readonly (StateLocation | undefined)[]): readonly StateLocation[] | undefined {
  return locations.every((each) => each !== undefined) ? locations : undefined;
}
