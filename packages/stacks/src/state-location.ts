import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import {
  asList,
  asMap,
  asString,
  dynamicNull,
  isWhollyKnown,
  type Value,
  valueToJson,
  withoutMarksDeep,
} from "@landform/cty";
import { comparablePath, type Environment } from "@landform/system";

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
  readonly env: Environment;
}

/** One side often takes its server from the environment, so servers count only if both name one. */
export function isSameLocation(a: StateLocation, b: StateLocation): boolean {
  return a.key === b.key && (a.server === b.server || a.server === "" || b.server === "");
}

/** Undefined if an argument that selects the state is unknown. */
export function stateLocation(address: StateAddress): StateLocation | undefined {
  const config = withoutMarksDeep(address.config).value;
  let isKnown = true;
  const text = (...steps: readonly string[]): string => {
    const value = steps.reduce(memberOf, config);
    if (value?.kind === "unknown") isKnown = false;
    return value?.kind === "known" && value.type.kind === "string" ? asString(value) : "";
  };
  const type = aliases.get(address.type) ?? address.type;
  // Tags name no workspace, so until one is selected this state is not that of any other root.
  if (address.type === "cloud" && address.workspace === "default" && text("workspaces", "name") === "")
    return { key: JSON.stringify(["cloud", path.resolve(address.directory)]), server: "" };
  const locate = locators.get(type);
  if (locate === undefined && !isWhollyKnown(config)) return undefined;
  const { names, server = "" } = locate?.(text, address) ?? {
    names: [valueToJson(config, config.type), address.workspace],
  };
  if (!isKnown) return undefined;
  const key = JSON.stringify([type, ...names]);
  return { key, server: server.replace(/^\w+:\/\/|\/$/g, ""), ...(type === "local" && { file: String(names[0]) }) };
}

/** The arguments that select a state, each with the environment variable that can stand in for it. */
const locatingArguments: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map(
  Object.entries({
    s3: { bucket: "", key: "" },
    gcs: { bucket: "" },
    azurerm: { storage_account_name: "", container_name: "", key: "" },
    consul: { path: "" },
    kubernetes: { secret_suffix: "" },
    http: { address: "TF_HTTP_ADDRESS" },
    pg: { conn_str: "PG_CONN_STR" },
    remote: { organization: "", workspaces: "" },
    cloud: { organization: "TF_CLOUD_ORGANIZATION" },
  }),
);

/** What a partial backend block needs before it names a state: arguments, and `workspace` if it has to be selected. */
export function missingArguments({ type, config, workspace, env }: StateAddress): readonly string[] {
  const isSet = (...steps: readonly string[]): boolean => steps.reduce(memberOf, config)?.kind === "known";
  const missing = Object.entries(locatingArguments.get(type) ?? {}).flatMap(([name, variable]) =>
    isSet(name) || env[variable] ? [] : name,
  );
  const isSelected = (type !== "cloud" && type !== "remote") || workspace !== "default" || isSet("workspaces", "name");
  return isSelected ? missing : [...missing, "workspace"];
}

/** A nested block may be written as an object or as a list of one. */
function memberOf(value: Value | undefined, name: string): Value | undefined {
  if (value?.kind !== "known") return value;
  if (value.type.kind === "object" || value.type.kind === "map") return asMap(value).get(name);
  return value.type.kind === "tuple" || value.type.kind === "list" ? memberOf(asList(value)[0], name) : undefined;
}

type Locator = (
  text: (...steps: readonly string[]) => string,
  address: StateAddress,
) => { readonly names: readonly unknown[]; readonly server?: string };

const aliases: ReadonlyMap<string, string> = new Map([
  ["_local", "local"],
  ["cloud", "remote"],
]);

const suffixed = (name: string, separator: string, workspace: string): string =>
  workspace === "default" ? name : `${name}${separator}${workspace}`;

/** A state that does not exist yet may lie in a linked directory too. */
function withoutLinks(file: string): string {
  const parent = path.dirname(file);
  if (existsSync(file)) return realpathSync.native(file);
  return parent === file ? file : path.join(withoutLinks(parent), path.basename(file));
}

const locators: ReadonlyMap<string, Locator> = new Map(
  Object.entries<Locator>({
    local: (text, { directory, workspace }) => ({
      names: [
        workspace === "default"
          ? path.resolve(directory, text("path") || "terraform.tfstate")
          : path.resolve(directory, text("workspace_dir") || "terraform.tfstate.d", workspace, "terraform.tfstate"),
      ].map((file) => comparablePath(withoutLinks(file))),
    }),
    inmem: (_, { directory, workspace }) => ({ names: [path.resolve(directory), workspace] }),
    s3: (text, { workspace }) => ({
      names: [
        text("bucket"),
        workspace === "default"
          ? text("key")
          : path.posix.join(text("workspace_key_prefix") || "env:", workspace, text("key")),
      ],
      server: text("endpoints", "s3") || text("endpoint"),
    }),
    gcs: (text, { workspace }) => ({
      names: [text("bucket"), path.posix.join("/", text("prefix"), workspace)],
      server: text("storage_custom_endpoint"),
    }),
    azurerm: (text, { workspace }) => ({
      names: [text("storage_account_name"), text("container_name"), suffixed(text("key"), "env:", workspace)],
    }),
    consul: (text, { workspace }) => ({
      names: [suffixed(text("path"), "-env:", workspace), text("datacenter")],
      server: text("address"),
    }),
    http: (text, { env }) => ({ names: [withoutCredentials(text("address") || env.TF_HTTP_ADDRESS || "")] }),
    kubernetes: (text, { env, workspace }) => ({
      names: [text("namespace") || env.KUBE_NAMESPACE || "default", text("secret_suffix"), workspace],
      server: text("host") || text("config_context"),
    }),
    pg: (text, { env, workspace }) => ({
      names: [
        text("schema_name") || env.PG_SCHEMA_NAME || "terraform_remote_state",
        text("table_name") || env.PG_TABLE_NAME || "states",
        workspace,
      ],
      server: database(text("conn_str") || env.PG_CONN_STR || ""),
    }),
    remote: (text, { env, workspace }) => ({
      names: [
        text("organization") || env.TF_CLOUD_ORGANIZATION || "",
        text("workspaces", "name") || `${text("workspaces", "prefix")}${workspace}`,
        // The service ignores the case of both names.
      ].map((name) => name.toLowerCase()),
      server: text("hostname") || env.TF_CLOUD_HOSTNAME || "app.terraform.io",
    }),
  }),
);

function withoutCredentials(url: string): string {
  return url.replace(/^(\w+:\/\/)[^/]*@/, "$1");
}

/** The host, port and database of a PostgreSQL connection string in either syntax. */
function database(connection: string): string {
  if (connection === "") return "";
  const url = URL.canParse(connection) ? new URL(connection) : undefined;
  const setting = (name: string): string =>
    url?.searchParams.get(name) ?? new RegExp(`(?:^|\\s)${name}\\s*=\\s*'?([^\\s']*)`).exec(connection)?.[1] ?? "";
  const port = url?.port || setting("port") || "5432";
  return `${url?.hostname || setting("host")}:${port}/${url?.pathname.slice(1) || setting("dbname")}`;
}

/** The location that the arguments of a `terraform_remote_state` name. Undefined if they are not known well enough. */
export function remoteStateLocation(
  argument: (name: string) => Value | undefined,
  { directory, env }: Pick<StateAddress, "directory" | "env">,
): StateLocation | undefined {
  const [type, workspace] = ["backend", "workspace"].map((name) => {
    const value = withoutMarksDeep(argument(name) ?? dynamicNull).value;
    if (value.kind === "null") return "default";
    return value.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
  });
  if (type === undefined || workspace === undefined) return undefined;
  return stateLocation({ type, workspace, config: argument("config") ?? dynamicNull, directory, env });
}
