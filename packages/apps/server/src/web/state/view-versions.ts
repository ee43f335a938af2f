import { dialects } from "@landform/dialect";
import type { MarksRecord } from "@landform/plan/marks";
import {
  compareStates,
  contentsOf,
  type EntryChange,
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

export interface ViewedVersions {
  /** It hides the secrets of all the versions. */
  readonly viewer: StateViewer;
  /** By ID. Undefined for a version that the server cannot read. */
  readonly contents: ReadonlyMap<string | null | undefined, StateContents | undefined>;
}

/** Read the versions with the given IDs, and the current one. An undefined ID stands for an empty state. */
export async function viewVersions(
  { database, workspace }: { readonly database: Store; readonly workspace: Workspace },
  ids: readonly (string | undefined)[],
): Promise<ViewedVersions> {
  const contents = new Map<string | null | undefined, StateContents | undefined>();
  const marks = await readMarks(database, workspace.id);
  const upstream = await upstreamOutputs(database, workspace);
  const variables = (await effectiveVariables(database, workspace)).filter(({ isSensitive }) => isSensitive);
  // These reach a configuration without a mark.
  const values: unknown[] = [
    ...variables.flatMap(secretsIn),
    ...upstream.flatMap((outputs) =>
      Object.values(outputs).flatMap(({ sensitive, value }) => (sensitive ? [value] : [])),
    ),
  ];
  for (const id of new Set([...ids, workspace.stateVersionId])) {
    const [version, content] = await Promise.all([
      findStateVersion(database, id ?? null),
      readState(database, id ?? null),
    ]);
    contents.set(id, content === undefined ? noContents : parseContents(content, marks));
    if (version && content) values.push(...secretsAt(content, version.secretSpans));
  }
  const versions = [...contents.values()].map((each) => each ?? noContents);
  const viewer = new StateViewer(versions, contents.get(workspace.stateVersionId) ?? noContents, {
    values,
    earlierValues: await secretsForPages(database, workspace),
    isPlainRead(_, names) {
      const sources = upstream.filter((outputs) => names.every((name) => Object.hasOwn(outputs, name)));
      return sources.length > 0 && !sources.flatMap(Object.values).some(({ sensitive }) => sensitive);
    },
  });
  return { viewer, contents };
}

/** The objects that differ, and then the outputs. */
export function changesBetween(viewer: StateViewer, from: StateContents, to: StateContents): readonly EntryChange[] {
  return compareStates(from, to).map((difference) => viewer.change(difference));
}

/** Undefined if the state is encrypted, or has an unknown form. The dialect makes no difference to what pages show. */
export function parseContents(content: Buffer, marks?: MarksRecord): StateContents | undefined {
  const { value: file } = readStateFile(content, dialects.tofu);
  return file && contentsOf(file, marks);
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
