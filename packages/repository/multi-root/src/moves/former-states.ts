import path from "node:path";
import { isSameLocation, type StateLocation } from "@landform/backends";
import { type Diagnostic, once, type WithDiagnostics } from "@landform/diagnostics";
import { Picture, type RootSource } from "@landform/repository/picture";
import { pathOf } from "@landform/repository/roots";
import { RemoteModules } from "@landform/repository/states";
import { isEmptyState } from "@landform/state";
import { loadRoot } from "../link/load-root.js";
import type { LoadedRoot } from "../loaded-root.js";
import type { Root, RootSet, RootsRun } from "../root.js";
import { type ReadState, readState } from "./read-state.js";

/** What remains in the state of a removed or renamed root. */
export type FormerState =
  | { readonly kind: "empty" }
  /** An existing root, `owner`, now uses the same state. */
  | { readonly kind: "taken"; readonly owner: string }
  | { readonly kind: "unreadable"; readonly diagnostics: readonly Diagnostic[] }
  /** The state still has objects or outputs. `dependents` are the existing roots that read it. */
  | ({ readonly kind: "held"; readonly dependents: readonly string[] } & ReadState);

type Access = Pick<RootsRun, "signal" | "rootParallelism">;

/** Reads the states of removed and renamed roots, without locking, and checks whether an existing root uses them. */
export class FormerStates {
  readonly #set: Pick<RootSet, "directory" | "roots" | "unevaluated">;
  readonly #access: Access;

  constructor(set: Pick<RootSet, "directory" | "roots" | "unevaluated">, access: Access) {
    this.#set = set;
    this.#access = access;
  }

  /**
   * Read a former root's state. `heir` is the existing root most likely to use it, which is checked first to save time.
   */
  async of(root: Root, heir?: LoadedRoot): Promise<FormerState> {
    const sketch = await loadRoot(root, new Set(), "graph");
    if (heir && hasStateAt(heir, sketch.location)) return { kind: "taken", owner: heir.name };
    if (await this.#hasEmptyUnitState(sketch)) return { kind: "empty" };
    const { value, diagnostics } = await readFormerState(root, this.#access);
    if (value === undefined) return { kind: "unreadable", diagnostics };
    if (isEmptyState(value.state)) return { kind: "empty" };
    const present = await this.#present();
    const [owner] = value.location ? await present.ownersOf(value.location) : [];
    if (owner !== undefined) return { kind: "taken", owner: owner.name };
    const dependents = new Set(value.location ? await present.readersOfState(value.location) : []);
    for (const each of present.roots.values()) if (await this.#dependsOnPath(each, root)) dependents.add(each);
    return { kind: "held", dependents: [...dependents].map(({ name }) => name).sort(), ...value };
  }

  /** The picture of all existing roots. They are loaded once, on first use. */
  readonly #present = once(async (): Promise<Picture> => {
    const { roots, unevaluated } = this.#set;
    const evaluated = [...roots.values()].filter(({ former }) => former === undefined);
    return pictureWithAllModules([...evaluated, ...((await unevaluated?.draft()) ?? [])], this.#access);
  });

  /**
   * A quick check for an empty unit state that fetches no source and runs no hook, since old `removed` blocks often
   * remain.
   */
  async #hasEmptyUnitState(sketch: LoadedRoot): Promise<boolean> {
    const settings = sketch.unit?.described?.settings;
    // Without remote_state, the unit's source or hooks may choose the state, so this quick check cannot be used.
    if (settings?.backend === undefined || settings.role !== undefined) return false;
    if (sketch.project.backendAccess.override === undefined) return false;
    const { unit: _, ...plain } = sketch;
    const { value } = await readState({ ...plain, isLoaded: true }, accessWithoutLock(this.#access));
    return value !== undefined && isEmptyState(value.state);
  }

  async #dependsOnPath({ unit }: RootSource, former: Root): Promise<boolean> {
    const directory = path.resolve(this.#set.directory, pathOf(former));
    return (await unit?.draft())?.dependencies.some(({ file }) => path.dirname(file) === directory) === true;
  }
}

/** Read the state of a root that was opened from Git's history. A plain root needs no `init` for this. */
export async function readFormerState(
  root: Root,
  access: Pick<Access, "signal">,
): Promise<WithDiagnostics<ReadState | undefined>> {
  if (root.unit) return readState(root, accessWithoutLock(access));
  const sketch = await loadRoot(root, new Set(), "graph");
  const diagnostics = sketch.diagnostics.map((each): Diagnostic => ({ ...each, severity: "error" }));
  return sketch.isLoaded ? readState(sketch, accessWithoutLock(access)) : { value: undefined, diagnostics };
}

/** A picture in which every root has been loaded without `init`, with the modules that it calls. */
export async function pictureWithAllModules(roots: readonly RootSource[], access: Access): Promise<Picture> {
  const remote = new RemoteModules(access.signal);
  const picture = new Picture(roots, { remote, parallelism: access.rootParallelism });
  try {
    await Promise.all(roots.map(({ name }) => picture.load(name)));
    return picture;
  } finally {
    await remote.close();
  }
}

/** A sentence that says why a state cannot be read, from the first error. */
export function unreadableStateReason(diagnostics: readonly Diagnostic[]): string {
  const error = diagnostics.find(({ severity }) => severity === "error");
  return `Its state cannot be read${error ? `: ${error.summary}. ${error.detail}` : "."}`;
}

function hasStateAt({ location }: LoadedRoot, other: StateLocation | undefined): boolean {
  return location !== undefined && other !== undefined && isSameLocation(location, other);
}

function accessWithoutLock({ signal }: Pick<Access, "signal">) {
  return { lock: false, lockTimeoutMs: 0, signal };
}
