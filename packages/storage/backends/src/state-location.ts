import {
  asList,
  asMap,
  asString,
  isWhollyKnown,
  objectValue,
  type Value,
  valueToJson,
  withoutMarksDeep,
} from "@landform/cty";
import type { ProcessEnvironment } from "@landform/system";
import { defaultWorkspace } from "./backend.js";
import { backendTypeNamed } from "./backend-types.js";
import type { LocatedState, StateLocator } from "./state-locator.js";

/** Where a state is stored, whatever the credentials. It may contain secrets, so it is never shown. */
export interface StateLocation {
  readonly key: string;
  /** Empty unless the configuration names the server. */
  readonly server: string;
  /** Set for a local state, in the form of `comparablePath`. */
  readonly file?: string;
}

/** A backend's arguments, from a `backend` block or a `terraform_remote_state`. */
export interface StateAddress {
  readonly type: string;
  readonly config: Value;
  readonly workspace: string;
  readonly directory: string;
  readonly env: ProcessEnvironment;
}

/** One side often takes its server from the environment, so servers count only if both name one. */
export function isSameLocation(a: StateLocation, b: StateLocation): boolean {
  return a.key === b.key && (a.server === b.server || a.server === "" || b.server === "");
}

/** Undefined if an argument that selects the state is unknown. For a type without a locator, all arguments do. */
export function stateLocation(address: StateAddress): StateLocation | undefined {
  const located = locate(address);
  if (located === undefined) return undefined;
  const { key, server = "", file } = located;
  return { key, server: bareServer(server), ...(file !== undefined && { file }) };
}

/** Like `stateLocation`, as one text, and with a server that environment variables choose. */
export function statePlace(address: StateAddress): string | undefined {
  const located = locate(address);
  const named = locatorOf(address.type)
    ?.serverVariables?.map((name) => address.env[name])
    .find(Boolean);
  return located && JSON.stringify([located.key, bareServer(located.serverInUse || located.server || named || "")]);
}

/** The names of a state on its server, for people. Undefined where they may hold a credential, or are unknown. */
export function shownLocation(address: StateAddress): string | undefined {
  const located = locatorOf(address.type) && locate(address);
  if (located === undefined) return undefined;
  const names = located.names.filter((name) => typeof name === "string" && name !== "").join("/");
  return address.type === "http" ? names.replace(/[?#].*/s, "") : names;
}

function bareServer(server: string): string {
  return server.replace(/^\w+:\/\/|\/$/g, "");
}

function locate(address: StateAddress): (Omit<LocatedState, "kind"> & { readonly key: string }) | undefined {
  const config = withoutMarksDeep(address.config).value;
  let isKnown = true;
  const text = (...steps: readonly string[]): string => {
    const value = steps.reduce(memberOf, config);
    if (value?.kind === "unknown") isKnown = false;
    return value?.kind === "known" && value.type.kind === "string" ? asString(value) : "";
  };
  const textOr = (name: string, unset = ""): string =>
    text(name) || (memberOf(config, name)?.kind === "known" ? "" : unset);
  const locator = locatorOf(address.type);
  if (locator === undefined && !isWhollyKnown(config)) return undefined;
  const whole = (): LocatedState => ({ names: [valueToJson(config, config.type), address.workspace] });
  const { kind = address.type, names, ...place } = locator?.locate(text, address, textOr) ?? whole();
  return isKnown ? { ...place, names, key: JSON.stringify([kind, ...names]) } : undefined;
}

/**
 * The location that releases up to 0.10.0 gave this state, and whose digest their records hold. For these types they took
 * an empty argument for an unset one.
 */
export function formerStateLocation(address: StateAddress): StateLocation | undefined {
  const { value: config } = withoutMarksDeep(address.config);
  if (!["s3", "kubernetes"].includes(address.type) || config.kind !== "known") return stateLocation(address);
  const isEmpty = (value: Value) => value.kind === "known" && value.type.kind === "string" && asString(value) === "";
  const filled = [...asMap(config)].filter(([, value]) => !isEmpty(value));
  return stateLocation({ ...address, config: objectValue(new Map(filled)) });
}

/** What a partial backend block needs before it names a state: arguments, and `workspace` if it has to be selected. */
export function missingArguments({ type, config, workspace, env }: StateAddress): readonly string[] {
  const isSet = (...steps: readonly string[]): boolean => steps.reduce(memberOf, config)?.kind === "known";
  const { required = {}, needsWorkspace } = locatorOf(type) ?? {};
  const missing = Object.entries(required).flatMap(([name, variable]) => (isSet(name) || env[variable] ? [] : name));
  return workspace === defaultWorkspace && needsWorkspace?.(isSet) ? [...missing, "workspace"] : missing;
}

/** A location is the same in all dialects. `_local` is an old name that `terraform_remote_state` accepts. */
function locatorOf(type: string): StateLocator | undefined {
  return backendTypeNamed(type === "_local" ? "local" : type, "tofu")?.locator;
}

/** A nested block may be written as an object or as a list of one. */
function memberOf(value: Value | undefined, name: string): Value | undefined {
  if (value?.kind !== "known") return value;
  if (value.type.kind === "object" || value.type.kind === "map") return asMap(value).get(name);
  return value.type.kind === "tuple" || value.type.kind === "list" ? memberOf(asList(value)[0], name) : undefined;
}
