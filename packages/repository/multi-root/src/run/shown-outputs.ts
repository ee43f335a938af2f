import { Limiter } from "@landform/dag";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import {
  concealedOutputs,
  concealIfRecordIsLost,
  concealUnchecked,
  findReceivedSecrets,
  hasCurrentRecord,
  type Project,
  schemasForCopies,
  uncheckedOutput,
} from "@landform/project";
import { isReadOnlyMode } from "@landform/system";
import type { LinkedRoot } from "../link/link-roots.js";
import { RootLoader } from "../link/root-loader.js";
import type { Outputs } from "../loaded-root.js";
import type { RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/select-roots.js";
import { withPreparedUnits } from "../units/unit-runs.js";
import type { ByRoot } from "./each-root.js";
import { readStates, type StoredState } from "./read-states.js";
import { UpstreamRoots } from "./upstream-roots.js";

interface RootOutputs {
  readonly name: string;
  readonly outputs: Outputs;
}

interface OutputSearch {
  /** Conceal the outputs that copy a secret, which read-only mode always does. */
  readonly findsCopies?: boolean;
  /** A current record of marks takes the place of the schemas. */
  readonly trustsRecord?: boolean;
}

/** The stored outputs of the selected roots, which need not be initialized. */
export async function outputsOfRoots(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  search: OutputSearch = {},
): Promise<ByRoot<Outputs>> {
  const readings = await readStates(set, selection, run, "ignore", (stored) => outputsIn(stored, search, run));
  return readings && new Map(readings.map((each) => [each.name, each.kind === "read" ? each.value : undefined]));
}

async function outputsIn(
  stored: StoredState,
  { findsCopies, trustsRecord }: OutputSearch,
  run: RootsRun,
): Promise<Outputs> {
  const { name, project, state, isInitialized } = stored;
  const [isReadOnly, isRecorded] = [isReadOnlyMode(project.env), hasCurrentRecord(project)];
  if (!findsCopies && !isReadOnly) return concealedOutputs(state, project);
  // The files of other roots may not show whose states this one reads. Read-only mode has read them already.
  if (!isInitialized && !isRecorded && !isReadOnly) await findReceivedSecrets(project, state);
  const schemas = trustsRecord && isRecorded ? undefined : await schemasForCopies(project, state);
  const found = concealIfRecordIsLost(concealedOutputs(state, project, schemas), project);
  const outputs = concealUnchecked(found, stored, schemas);
  if ([...outputs.values()].some(({ secretLabels }) => secretLabels?.includes(uncheckedOutput)))
    run.report(name, [uncheckedWarning(project)]);
  return outputs;
}

function uncheckedWarning({ dialect }: Project): Diagnostic {
  const detail = `Some outputs could copy a secret, and only the root's providers and modules can tell. To see them, run "${commandOf(dialect)} init".`;
  return { severity: "warning", summary: "Outputs are hidden", detail };
}

/** Mask the stored outputs that derive from another root's secrets, before they are shown. */
export async function maskDependencySecrets(
  set: RootSet,
  stored: readonly RootOutputs[],
  run: RootsRun,
): Promise<readonly RootOutputs[]> {
  // Only plain roots need this, because a unit's outputs are already masked when they are read.
  const plain = new Set(stored.flatMap(({ name }) => (set.roots.get(name)?.unit ? [] : name)));
  if (plain.size === 0) return stored;
  // Problems in other roots do not stop this command.
  const quiet = { ...run, report: () => {} };
  const names = stored.map(({ name }) => name);
  const loader = await RootLoader.open(await withPreparedUnits(set, names, quiet), { ...quiet, purpose: "graph" });
  await loader.loadWithDependencies(plain);
  const linked = await loader.link();
  const upstreams = new UpstreamRoots(linked, quiet);
  const withoutSecrets = new Set(stored.flatMap(({ name, outputs }) => (hasSecret(outputs) ? [] : name)));
  const limiter = new Limiter(run.rootParallelism);
  const mask = async ({ name, outputs }: RootOutputs): Promise<RootOutputs> => {
    const root = plain.has(name) ? linked.roots.get(name) : undefined;
    // Only then is the state read a second time.
    const mayGetSecret = root && [...sourcesOf(root, linked.roots)].some((other) => !withoutSecrets.has(other));
    const masked = mayGetSecret ? (await limiter.run(() => upstreams.stored(root)))?.outputs : undefined;
    const alreadyMasked = [...outputs].filter(([, { concealed }]) => concealed);
    return { name, outputs: new Map([...(masked ?? outputs), ...alreadyMasked]) };
  };
  return Promise.all(stored.map(mask));
}

function hasSecret(outputs: Outputs): boolean {
  return [...outputs.values()].some(({ sensitive, concealed }) => sensitive || concealed);
}

/** The roots that `root` reads or depends on, directly or not. */
function sourcesOf(root: LinkedRoot, roots: ReadonlyMap<string, LinkedRoot>): ReadonlySet<string> {
  const direct = (each: LinkedRoot | undefined) =>
    each ? [...each.dependsOn, ...each.reads.map((read) => read.root)] : [];
  const found = new Set(direct(root));
  for (const name of found) for (const next of direct(roots.get(name))) found.add(next);
  return found;
}
