import {
  foldByRun,
  type HistoryProblem,
  type HistoryResult,
  historyProblem,
  type StateHistory,
  type StoredVersion,
  type Write,
} from "@landform/state";
import { memberAt } from "../json-document.js";
import { type ApiResource, textOf } from "./json-api.js";
import { downloadVersion, findVersion, versionFilter } from "./state-versions.js";
import { isTfeError, type TfeError } from "./tfe-client.js";
import type { TfeConnection } from "./tfe-connection.js";

/** A workspace's state versions, with the authors and runs that the server has recorded. */
export function tfeHistory(workspace: ApiResource, connection: TfeConnection): StateHistory {
  const { client } = connection;
  const userNames = new Map<string, string>();

  async function* listed<T>(convert: (version: ApiResource) => T | Promise<T>): AsyncIterable<HistoryResult<T>> {
    // A write during the listing moves versions to the next page.
    const seen = new Set<string>();
    for await (const page of client.pages("state-versions", versionFilter(workspace, connection))) {
      if (isTfeError(page)) return yield explain(page, workspace);
      for (const version of page.filter(({ id }) => !seen.has(id))) {
        seen.add(version.id);
        yield { kind: "done", value: await convert(version) };
      }
    }
  }

  /** HCP Terraform names the user by an ID, which stands for the name if that cannot be read. */
  async function userOf(version: ApiResource): Promise<string> {
    const id = relatedId(version, "created-by");
    if (id === undefined) return textOf(version, "created-by");
    if (!userNames.has(id)) {
      const user = await client.resource("GET", `users/${encodeURIComponent(id)}`);
      userNames.set(id, isTfeError(user) ? "" : textOf(user, "username"));
    }
    return userNames.get(id) || id;
  }

  async function writeOf(version: ApiResource): Promise<Write> {
    const run = relatedId(version, "run");
    const user = await userOf(version);
    const commit = textOf(version, "vcs-commit-sha") || undefined;
    const author = user === "" ? undefined : ({ source: "server", user, commit, run } as const);
    return {
      version: storedVersion(version),
      run,
      author,
      ...(version.attributes["only-moves"] === true && { deletesNothing: true }),
    };
  }

  return {
    hasUnmarkedSecrets: true,
    entries: () => foldByRun(listed(writeOf)),
    versions: () => listed(storedVersion),
    async serialOf(id) {
      const version = await findVersion(client, workspace, id);
      if (isTfeError(version)) return explain(version, workspace);
      return { kind: "done", value: version && storedVersion(version).serial };
    },
    async read(id) {
      const content = await downloadVersion(client, workspace, id);
      if (!isTfeError(content)) return { kind: "done", value: content };
      // The server has described the version, so only its content is gone.
      const isGone = content.status === 404 || content.status === 410;
      return isGone ? historyProblem("unreadable", content.message) : explain(content, workspace);
    },
  };
}

function storedVersion(version: ApiResource): StoredVersion {
  const { size, serial } = version.attributes;
  return {
    id: version.id,
    time: new Date(Date.parse(textOf(version, "created-at")) || 0),
    size: typeof size === "number" ? size : 0,
    serial: typeof serial === "number" ? serial : undefined,
  };
}

function relatedId({ relationships }: ApiResource, name: string): string | undefined {
  const id = memberAt(relationships, name, "data", "id");
  return typeof id === "string" ? id : undefined;
}

function explain({ status = 0, message }: TfeError, workspace: ApiResource): HistoryProblem {
  const problem = `The state versions of the workspace "${textOf(workspace, "name")}": ${message}`;
  if ([401, 403, 404].includes(status))
    return historyProblem("denied", problem, "Use a token that may read the workspace's state versions.");
  if ([405, 501].includes(status))
    return historyProblem("unsupported", problem, "This server does not list state versions. Look at its own pages.");
  return historyProblem("failed", problem);
}
