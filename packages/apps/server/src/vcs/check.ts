import { outsideReadPattern } from "@landform/ci";
import type { Forge, Tag } from "@landform/forge";
import type { Database, Transaction } from "../database/database.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import { isAffected, showsDownloadsInside, triggersOf } from "../runs/file-triggers.js";
import { type ForgeConnection, findConnection } from "../store/forge-connections.js";
import { holdsRepository, type Repository } from "../store/repositories.js";
import type { RepositoryLink } from "../store/repository-links.js";
import { readCurrentArtifacts } from "../store/run-artifacts.js";
import { listAllVariables, type Variable } from "../store/variables.js";
import type { Workspace } from "../store/workspaces.js";
import type { CommitSource } from "./commit-runs.js";
import { repositoriesOf } from "./open-forge.js";
import { type Snapshot, takeSnapshot, withAttributedFiles } from "./snapshot.js";
import { withSubmodules } from "./submodules.js";

/** A workspace with its connection to the repository. */
export interface LinkedWorkspace {
  readonly workspace: Workspace;
  readonly link: RepositoryLink;
}

/** A workspace that follows a branch. */
export interface Follower extends LinkedWorkspace {
  /** The branch's name. Unlike `link.branch`, it is not empty for the default branch. */
  readonly branch: string;
}

/** Thrown when another worker has taken over the repository, so that this one changes nothing more. */
export class CheckOvertaken extends Error {}

interface CheckParts {
  readonly database: Database;
  readonly repository: Repository;
  readonly connection: ForgeConnection;
  readonly forge: Forge;
  readonly signal: AbortSignal;
  readonly defaultBranch: string;
  readonly followers: readonly Follower[];
  readonly tagFollowers: readonly LinkedWorkspace[];
}

/** One comparison of a repository with the database. It asks the forge for each fact once. */
export class Check {
  readonly database: Database;
  readonly repository: Repository;
  readonly forge: Forge;
  /** The workspaces that follow a branch. */
  readonly followers: readonly Follower[];
  /** The workspaces that follow tags. */
  readonly tagFollowers: readonly LinkedWorkspace[];
  readonly #parts: CheckParts;
  readonly #heads = new Map<string, Promise<string>>();
  readonly #changes = new Map<string, Promise<readonly string[] | undefined>>();
  /** The variables whose values could name a file outside of a working directory. */
  #pathVariables: Promise<readonly Variable[]> | undefined;
  /**
   * The workspaces whose remote modules read no outside file. Cached until the next write, which may change the answer.
   */
  #withDownloadsInside: Promise<ReadonlySet<string>> | undefined;
  #tags: Promise<readonly Tag[]> | undefined;
  /** Only the last snapshot is cached, because each holds an archive in memory. */
  #snapshot: Snapshot | undefined;
  /** Each snapshot with its submodules added, by the ID of the connection that fetched them. */
  readonly #withSubmodules = new WeakMap<Snapshot, Map<string, Snapshot>>();

  constructor(parts: CheckParts) {
    this.#parts = parts;
    this.database = parts.database;
    this.repository = parts.repository;
    this.forge = parts.forge;
    this.followers = parts.followers;
    this.tagFollowers = parts.tagFollowers;
  }

  /** The name of the status, and of the comment's marker. Each organization has its own. */
  get context(): string {
    return `landform/${this.repository.organization}`;
  }

  get branches(): readonly string[] {
    return [...new Set(this.followers.map(({ branch }) => branch))];
  }

  /** The workspaces that follow `branch`, sorted by name. */
  followersOf(branch: string): readonly Follower[] {
    return this.followers.filter((each) => each.branch === branch);
  }

  headOf(branch: string): Promise<string> {
    const head = this.#heads.get(branch) ?? this.forge.branchHead(branch);
    this.#heads.set(branch, head);
    return head;
  }

  /** The forge's `changedFiles` for two commits. */
  changesBetween(from: string, to: string): Promise<readonly string[] | undefined> {
    const range = `${from}...${to}`;
    const files = this.#changes.get(range) ?? this.forge.changedFiles(from, to);
    this.#changes.set(range, files);
    return files;
  }

  tags(): Promise<readonly Tag[]> {
    this.#tags ??= this.forge.tags();
    return this.#tags;
  }

  commitSourceOf(branch: string): CommitSource {
    const { connection, repository, defaultBranch } = this.#parts;
    return { connection, identifier: repository.identifier, branch, isDefaultBranch: branch === defaultBranch };
  }

  async snapshotOf(commit: string): Promise<Snapshot> {
    if (this.#snapshot?.commit.id !== commit) this.#snapshot = await takeSnapshot(this.forge, commit);
    return this.#snapshot;
  }

  /** The files as a workspace with this link gets them. Workspaces of one repository can have different connections. */
  async filesFor({ hasSubmodules, connectionId }: RepositoryLink, snapshot: Snapshot): Promise<Snapshot> {
    if (!hasSubmodules) return snapshot;
    const known = this.#withSubmodules.get(snapshot) ?? new Map<string, Snapshot>();
    const whole = known.get(connectionId) ?? (await this.#addSubmodules(snapshot, connectionId));
    this.#withSubmodules.set(snapshot, known.set(connectionId, whole));
    return whole;
  }

  async #addSubmodules(snapshot: Snapshot, connectionId: string): Promise<Snapshot> {
    const { database, repository, signal } = this.#parts;
    const connection = await findConnection(database, connectionId);
    if (connection === undefined) return snapshot;
    const repositories = repositoriesOf(database, connection, repository.identifier, signal);
    return withSubmodules(snapshot, repository.identifier, repositories);
  }

  /** Whether the changed `files` need a run in the workspace. */
  async affects(workspace: Workspace, files: readonly string[] | undefined, snapshot: Snapshot): Promise<boolean> {
    const values = await this.#valuesOf(workspace);
    const index = snapshot.kind === "files" ? snapshot.index : undefined;
    const triggers = triggersOf(workspace);
    const change = { files: withAttributedFiles(files, snapshot), index, values };
    if (isAffected(triggers, { ...change, downloadsStayInside: true })) return true;
    if (!isAffected(triggers, change)) return false;
    this.#withDownloadsInside ??= workspacesWithSelfContainedModules(
      this.database,
      this.followers.map((each) => each.workspace),
    );
    return !(await this.#withDownloadsInside).has(workspace.id);
  }

  /** The values of a workspace's variables. To save a query, it is empty if none could name a file outside of its directory. */
  async #valuesOf(workspace: Workspace): Promise<readonly string[]> {
    const { database, repository, followers } = this.#parts;
    this.#pathVariables ??= listAllVariables(
      database,
      repository.organization,
      followers.map((each) => each.workspace.id),
    ).then((all) => all.filter(({ value }) => outsideReadPattern.test(value)));
    const mayLeave = (await this.#pathVariables).some(
      ({ workspaceId }) => (workspaceId ?? workspace.id) === workspace.id,
    );
    return mayLeave ? (await effectiveVariables(database, workspace)).map(({ value }) => value) : [];
  }

  /**
   * Run `work` in a transaction that commits only while this worker holds the repository's lease. `work` must be
   * idempotent.
   */
  write<T>(work: (transaction: Transaction) => Promise<T>): Promise<T> {
    this.#withDownloadsInside = undefined;
    return this.database.retryTransaction(async (transaction) => {
      if (!(await holdsRepository(transaction, this.repository))) throw new CheckOvertaken();
      return work(transaction);
    });
  }
}

/**
 * The IDs of the workspaces whose downloaded modules read no file outside of the working directory. Only a run with the
 * current configuration and working directory counts as evidence.
 */
async function workspacesWithSelfContainedModules(
  database: Database,
  workspaces: readonly Workspace[],
): Promise<ReadonlySet<string>> {
  const stored = await readCurrentArtifacts(
    database,
    workspaces.map(({ id }) => id),
    "reach",
  );
  const staysInside = (workspace: Workspace): boolean => showsDownloadsInside(workspace, stored.get(workspace.id));
  return new Set(workspaces.filter(staysInside).map(({ id }) => id));
}
