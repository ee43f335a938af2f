import { dialects } from "@landform/dialect";
import {
  aliasesIn,
  contentsOf,
  type Difference,
  type KnownSecrets,
  noContents,
  type StateContents,
  StateViewer,
} from "@landform/plan/state-view";
import { readStateFile } from "@landform/state";
import type { Store } from "../../database/database.js";
import { secretsIn } from "../../environment/variable-secrets.js";
import { effectiveVariables } from "../../runs/effective-variables.js";
import { secretsForPages } from "../../runs/secrets/remember-secrets.js";
import { dependenciesOf } from "../../store/dependencies.js";
import { secretsAt } from "../../store/secret-spans.js";
import { outputsOfState } from "../../store/state-file.js";
import { findStateVersion, readState } from "../../store/state-versions.js";
import { readMarks } from "../../store/stored-marks.js";
import type { Workspace } from "../../store/workspaces.js";

/** The versions of one workspace's state, for one request. Each is read once. */
export interface Versions {
  readonly database: Store;
  /** Empty if the server cannot read it. */
  readonly current: StateContents;
  /** Undefined for a version that is encrypted or has an unknown form. An undefined ID stands for an empty state. */
  read(id: string | null | undefined): Promise<StateContents | undefined>;
  /** It hides the secrets of the current version and the `shown` ones, and follows the moves among `differences`. */
  viewer(shown: readonly StateContents[], differences?: readonly Difference[]): StateViewer;
}

export async function openVersions({
  database,
  workspace,
}: {
  readonly database: Store;
  readonly workspace: Workspace;
}): Promise<Versions> {
  const marks = await readMarks(database, workspace.id);
  const known = await knownSecrets(database, workspace);
  const secrets = new Map<StateContents, readonly string[]>();
  const cache = new Map<string | null, Promise<StateContents | undefined>>();
  const load = async (id: string | null): Promise<StateContents | undefined> => {
    const [version, content] = await Promise.all([findStateVersion(database, id), readState(database, id)]);
    if (version === undefined || content === undefined) return noContents;
    // The dialect makes no difference to what pages show.
    const { value: file } = readStateFile(content, dialects.tofu);
    const contents = file && contentsOf(file, marks);
    if (contents) secrets.set(contents, secretsAt(content, version.secretSpans));
    return contents;
  };
  const read: Versions["read"] = (id = null) => cache.getOrInsertComputed(id, load);
  const current = (await read(workspace.stateVersionId)) ?? noContents;
  return {
    database,
    current,
    read,
    viewer(shown, differences = []) {
      const all = [...new Set([...shown, ...differences.flatMap(({ from, to }) => [from, to]), current])];
      const values = [...known.values, ...all.flatMap((each) => secrets.get(each) ?? [])];
      return new StateViewer(all, current, { ...known, values, aliases: aliasesIn(differences) });
    },
  };
}

async function knownSecrets(store: Store, workspace: Workspace): Promise<KnownSecrets> {
  const upstream = await upstreamOutputs(store, workspace);
  const variables = (await effectiveVariables(store, workspace)).filter(({ isSensitive }) => isSensitive);
  return {
    // These reach a configuration without a mark.
    values: [
      ...variables.flatMap(secretsIn),
      ...upstream.flatMap((outputs) =>
        Object.values(outputs).flatMap(({ sensitive, value }) => (sensitive ? [value] : [])),
      ),
    ],
    earlierValues: await secretsForPages(store, workspace),
    isPlainRead(_, names) {
      const sources = upstream.filter((outputs) => names.every((name) => Object.hasOwn(outputs, name)));
      return sources.length > 0 && !sources.flatMap(Object.values).some(({ sensitive }) => sensitive);
    },
  };
}

/** The outputs of each state that the workspace reads. */
async function upstreamOutputs(store: Store, workspace: Workspace): Promise<ReturnType<typeof outputsOfState>[]> {
  const outputs = [];
  for (const { stateVersionId } of await dependenciesOf(store, workspace)) {
    const content = await readState(store, stateVersionId);
    if (content !== undefined) outputs.push(outputsOfState(content));
  }
  return outputs;
}
