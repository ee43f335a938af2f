// A repository of roots as plain data, and the environments that the manual promises for it. Nothing here uses the product.
import path from "node:path";

export interface Repository {
  /** The roots' paths start here. Relative to the top of the checkout. */
  readonly base: string;
  readonly hasRootsFile: boolean;
  readonly roots: readonly Root[];
  readonly moved: readonly { readonly from: string; readonly to: string }[];
  readonly removed: readonly { readonly from: string; readonly destroy: boolean }[];
}

export interface Root {
  /** Stays the same through renames. */
  readonly id: string;
  readonly path: string;
  /** Where the backend's arguments are written. A `unit` has them in Terragrunt's `remote_state`. */
  readonly backend: "none" | "block" | "backend_config" | "backend_files" | "unit";
  /** Whether a rename changes the backend's key. */
  readonly keyFollowsPath: boolean;
  /** Empty for a root without `for_each`. */
  readonly instances: readonly string[];
  /** What gives each instance a state of its own. */
  readonly separation: "workspace" | "key" | "both";
  /** The instance that keeps the workspace `default` while the others have their own. */
  readonly defaultInstance?: string;
  /** Applies unless workspaces separate the root's instances. */
  readonly workspace?: string;
  /** The places that set the variable `label`. */
  readonly labelSources: readonly LabelSource[];
  /** The instance that a `root` block of its own gives three servers. */
  readonly largeInstance?: string;
  /** Whether a unit has its module in another directory. */
  readonly hasSource: boolean;
  readonly link?: Link;
}

/** A later one overrides an earlier one. */
export const labelSources = ["terraform.tfvars", "var_files", "variables"] as const;
export type LabelSource = (typeof labelSources)[number] | "inputs";

/** How a root reads the output `name` of another one. */
export interface Link {
  readonly kind: "input" | "remote_state" | "dependency";
  readonly rootId: string;
  /** Undefined for the instance of the same name, or if that root has none. */
  readonly instance?: string;
}

/** One way to run a root. */
export interface Environment {
  readonly root: Root;
  readonly instance: string | undefined;
  /** `PATH` or `PATH@INSTANCE`. */
  readonly name: string;
  readonly workspace: string;
  /** The arguments of the local backend. */
  readonly backend: { readonly path: string; readonly workspace_dir: string };
  readonly stateFile: string;
  readonly variables: { readonly label: string; readonly size: number; readonly team: string };
}

/** Absolute paths. */
export interface Places {
  readonly checkout: string;
  /** The states of all roots that have a backend. */
  readonly states: string;
}

export function environmentsOf(repository: Repository, places: Places): Environment[] {
  return repository.roots.flatMap((root) => {
    const instances = root.instances.length > 0 ? root.instances : [undefined];
    return instances.map((instance) => {
      const workspace = workspaceOf(root, instance);
      const folder =
        root.backend === "none"
          ? path.join(places.checkout, repository.base, root.path)
          : path.join(places.states, keyOf(root, root.path, instance));
      const backend = { path: `${folder}/terraform.tfstate`, workspace_dir: `${folder}/terraform.tfstate.d` };
      const stateFile =
        workspace === "default" ? backend.path : `${backend.workspace_dir}/${workspace}/terraform.tfstate`;
      const source = root.labelSources.at(-1);
      const variables = {
        label: source === undefined ? "unset" : labelOf(source, instance),
        size: instance !== undefined && instance === root.largeInstance ? 3 : 1,
        team: repository.hasRootsFile && isStack(root) ? path.basename(root.path) : "nobody",
      };
      return { root, instance, name: nameOf(root.path, instance), workspace, backend, stateFile, variables };
    });
  });
}

/** The environment whose output `reader` reads. */
export function upstreamOf(reader: Environment, all: readonly Environment[]): Environment | undefined {
  const { link } = reader.root;
  const candidates = all.filter(({ root }) => root.id === link?.rootId);
  return candidates.find(({ instance }) => instance === undefined || instance === (link.instance ?? reader.instance));
}

/** The value of the output `name` after an apply. */
export function outputOf({ root, workspace, variables }: Environment, release: string): string {
  return [root.id, workspace, variables.label, variables.size, variables.team, release].join("/");
}

export function nameOf(directory: string, instance: string | undefined): string {
  return instance === undefined ? directory : `${directory}@${instance}`;
}

/** The folder of a state, below that of all states. `directory` and `instance` may be expressions of the roots file. */
export function keyOf(root: Root, directory: string, instance: string | undefined): string {
  const key = root.keyFollowsPath ? `by-path/${directory}` : `by-id/${root.id}`;
  return instance === undefined || root.separation === "workspace" ? key : `${key}/in-${instance}`;
}

export function labelOf(source: LabelSource, instance: string | undefined): string {
  return instance === undefined || source === "terraform.tfvars" ? source : `${source}-${instance}`;
}

export function hasWorkspaceForEach(root: Root): boolean {
  return root.instances.length > 0 && root.separation !== "key";
}

/** Whether the block `root "stacks/*"` applies to it. */
export function isStack(root: Root): boolean {
  return path.dirname(root.path) === "stacks";
}

export function isAtOrBelow(inner: string, outer: string): boolean {
  return outer === "." || inner === outer || inner.startsWith(`${outer}/`);
}

function workspaceOf(root: Root, instance: string | undefined): string {
  if (!hasWorkspaceForEach(root)) return root.workspace ?? "default";
  return instance === root.defaultInstance ? "default" : instance;
}
