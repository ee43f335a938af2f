import path from "node:path";
import { addToGroup } from "@landform/diagnostics";
import { ancestorsOf, isWithin } from "@landform/system";

export interface Candidates {
  readonly top: string;
  /** The directories with configuration files. */
  readonly modules: ReadonlySet<string>;
  readonly isRoot: (module: string) => boolean;
  readonly variablesOf: (module: string) => ReadonlyMap<string, unknown>;
}

/**
 * Returns a function that finds the roots which a variable file belongs to, from the `names` that it sets. They are the
 * nearest roots that declare at least half of those variables. For a file inside a root's directory one variable is
 * enough, unless the file has mostly backend settings. Outside, a root named in the file's path wins, as `live/prod`
 * does for `vars/prod.tfvars`.
 */
export function matcherOfVariableFilesToRoots({ top, modules, isRoot, variablesOf }: Candidates) {
  const below = new Map<string, string[]>();
  for (const module of modules) for (const above of ancestorsOf(module)) addToGroup(below, above, module);
  const indexes = new Map<string, RootIndex>();
  const indexAt = (directory: string): RootIndex => {
    const index = indexes.get(directory) ?? indexRoots((below.get(directory) ?? []).filter(isRoot), variablesOf);
    indexes.set(directory, index);
    return index;
  };
  return (file: string, names: readonly string[]): readonly string[] => {
    const fits = (root: string): boolean =>
      2 * names.filter((name) => variablesOf(root).has(name)).length >= names.length;
    const above = names.length === 0 ? [] : ancestorsOf(path.dirname(file)).filter((each) => isWithin(each, top));
    const owner = above.find((each) => modules.has(each));
    const hasOne = (root: string): boolean => names.some((name) => variablesOf(root).has(name));
    if (owner !== undefined) return [owner].filter(isMostlyForBackend(names) ? fits : hasOne);
    for (const directory of above) {
      if (!below.has(directory)) continue;
      const { byName, byVariable } = indexAt(directory);
      const steps = path.relative(directory, file.replace(/(?:\.auto)?\.tfvars(?:\.json)?$/, "")).split(path.sep);
      const named = [...new Set(steps)].flatMap((step) => byName.get(step) ?? []);
      const candidates = named.length > 0 ? named : [...new Set(names.flatMap((name) => byVariable.get(name) ?? []))];
      const roots = candidates.filter(fits);
      if (roots.length > 0 || named.length > 0) return roots;
    }
    return [];
  };
}

/**
 * Whether most of a file's names are backend settings. A `-backend-config` file often shares one, such as `region`,
 * with its root.
 */
export function isMostlyForBackend(names: readonly string[]): boolean {
  return 2 * names.filter((name) => backendSettings.has(name)).length > names.length;
}

/** The common backend arguments. The backends' own schemas are not used, because they load together with their SDKs. */
const backendSettings = new Set(
  Object.values({
    s3: "bucket key region profile encrypt acl kms_key_id dynamodb_table use_lockfile workspace_key_prefix role_arn assume_role access_key secret_key token endpoint endpoints use_path_style force_path_style skip_credentials_validation skip_metadata_api_check skip_region_validation skip_requesting_account_id skip_s3_checksum",
    azurerm:
      "resource_group_name storage_account_name container_name subscription_id tenant_id client_id client_secret sas_token use_azuread_auth use_msi use_oidc",
    gcs: "prefix credentials impersonate_service_account",
    oss: "tablestore_endpoint tablestore_instance_name tablestore_table security_token sts_endpoint assume_role_role_arn",
    http: "address lock_address unlock_address lock_method unlock_method username password",
    remote: "hostname organization workspaces",
    consul: "path scheme datacenter access_token",
    kubernetes: "secret_suffix namespace config_path config_context",
    local: "workspace_dir",
    pg: "conn_str schema_name",
  }).flatMap((names) => names.split(" ")),
);

interface RootIndex {
  /** The roots, by the last name in their directory's path. */
  readonly byName: ReadonlyMap<string, readonly string[]>;
  readonly byVariable: ReadonlyMap<string, readonly string[]>;
}

function indexRoots(roots: readonly string[], variablesOf: Candidates["variablesOf"]): RootIndex {
  const byVariable = new Map<string, string[]>();
  for (const root of roots) for (const name of variablesOf(root).keys()) addToGroup(byVariable, name, root);
  return { byName: Map.groupBy(roots, (root) => path.basename(root)), byVariable };
}
