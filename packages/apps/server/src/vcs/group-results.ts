import { formatLinkList, markdownLink } from "@landform/ci";
import type { Store } from "../database/database.js";
import { type LoadedGroup, loadGroup } from "../runs/group/load-group.js";
import { type Progress, transitiveDependenciesOf, usedOutputs } from "../runs/group/progress.js";
import { groupPath } from "../runs/notify.js";
import { findDependents } from "../store/dependencies.js";
import { findInputs } from "../store/inputs.js";
import type { RunGroup } from "../store/run-groups.js";
import type { WorkspaceResult } from "./workspace-results.js";

/** The groups of one commit. Load them before the commit's runs, so that a member which starts in between is reported as waiting. */
export class CommitGroups {
  readonly #groups: readonly LoadedGroup[];
  readonly #members: ReadonlyMap<string, Progress>;

  constructor(groups: readonly LoadedGroup[]) {
    this.#groups = groups;
    this.#members = new Map(
      groups.flatMap(({ members }) => members.map((each) => [each.member.workspaceId, each] as const)),
    );
  }

  static async load(store: Store, groups: readonly RunGroup[]): Promise<CommitGroups> {
    const loaded: LoadedGroup[] = [];
    for (const group of groups) loaded.push(await loadGroup(store, group));
    return new CommitGroups(loaded);
  }

  /**
   * The result of a workspace according to its group, given its newest run of the commit. Undefined if the workspace is not
   * a member, and an empty list if the commit has turned out not to affect it.
   */
  resultOf({ workspace, run: newest }: WorkspaceResult): readonly WorkspaceResult[] | undefined {
    const progress = this.#members.get(workspace.id);
    if (progress === undefined) return undefined;
    const { member } = progress;
    const own = progress.run ?? (this.#groups[0]?.group.kind === "plan" ? progress.preview : undefined);
    const upstreamIds = transitiveDependenciesOf(progress).map((each) => each.member.workspaceId);
    if (member.outcome === null) {
      const run = progress.kind === "failed" ? (newest ?? own) : own;
      const preview = run === undefined ? progress.planned : undefined;
      const isOnlyDependent = !member.hasOwnChanges;
      return [{ workspace, upstreamIds, isOnlyDependent, ...(run && { run }), ...(preview && { preview }) }];
    }
    if (member.outcome === "unchanged" || (member.outcome === "held" && !member.isRequired)) return [];
    // A newer run than the group's own is a person's retry, and takes its place.
    if (newest !== undefined && newest.id !== own?.id) return [{ workspace, upstreamIds, run: newest }];
    const isHeldBack = member.outcome === "held";
    return [{ workspace, upstreamIds, refusal: member.reason ?? "", isHeldBack, ...(own && { run: own }) }];
  }

  /** The address of the group's page. Undefined unless one of these workspaces depends on another. */
  urlOf(serverUrl: string, results: readonly WorkspaceResult[]): string | undefined {
    const dependent = results.find(({ upstreamIds = [] }) => upstreamIds.length > 0);
    const loaded = dependent && this.#groups.find(({ workspaces }) => workspaces.has(dependent.workspace.id));
    return loaded && serverUrl + groupPath(loaded.group);
  }
}

/** For a comment: the link to the group, and the names of the dependent workspaces that were not planned with the new outputs. */
export async function dependentParagraphs(
  store: Store,
  serverUrl: string,
  groupUrl: string | undefined,
  results: readonly WorkspaceResult[],
): Promise<readonly string[]> {
  const sources = results.flatMap(({ workspace, run }) => (run?.changedOutputs.length ? workspace : []));
  const upstreamIds = new Map(results.map((each) => [each.workspace.id, each.upstreamIds]));
  const changed = new Map(results.map(({ workspace, run }) => [workspace.id, run?.changedOutputs ?? []]));
  const outside = (await findDependents(store, sources)).filter(
    ({ source, dependent }) => !upstreamIds.get(dependent.id)?.includes(source.id),
  );
  const inputs = await findInputs(
    store,
    "workspaces",
    outside.map(({ dependent }) => dependent.id),
  );
  const left = outside.filter(
    ({ source, dependent }) =>
      usedOutputs(changed.get(source.id) ?? [], inputs.get(dependent.id) ?? [], source.id).length > 0,
  );
  const named = new Map(
    left.map(({ dependent: { organization, name } }) => [
      name,
      { name, url: `${serverUrl}/app/${organization}/${name}` },
    ]),
  );
  return [
    ...(groupUrl
      ? [
          `${markdownLink("These workspaces depend on each other", groupUrl)}, so they are planned and applied in order.`,
        ]
      : []),
    ...(named.size > 0
      ? [`**Not planned with the new outputs,** although they read them: ${formatLinkList([...named.values()])}.`]
      : []),
  ];
}
