import { messageOf } from "@landform/diagnostics";
import type { Backend, StateStore } from "landform";
import { type JobRequest, marksName, type Task } from "./protocol.js";
import type { WorkerChannel } from "./worker-channel.js";

/** The workspace's state and journal, which the worker keeps in the database. */
export function workerBackend(channel: WorkerChannel, { action, workspace, isUnlocked }: Task): Backend {
  const store = isUnlocked ? privateCopy(channel) : lockedStore(channel, action);
  return {
    hasWorkspaces: true,
    workspaces: async () => ({ value: [workspace], diagnostics: [] }),
    open: async () => ({ value: store, diagnostics: [] }),
    deleteWorkspace: async () => [{ severity: "error", summary: "A run cannot delete its workspace", detail: "" }],
  };
}

/** The run took the lock before this job started. The worker refuses every write once the job has lost the run. */
function lockedStore(channel: WorkerChannel, action: Task["action"]): StateStore {
  const attempt = <T>(request: JobRequest, read: (reply: Buffer) => T, body?: Uint8Array) =>
    channel.request(request, body).then(
      (reply) => ({ kind: "done", value: read(reply) }) as const,
      (error: unknown) => ({ kind: "failed", message: messageOf(error) }) as const,
    );
  const nothing = (): void => undefined;
  // Choosing the dialect, `init` and a plan share one copy, with whose version the plan is recorded. An apply reads anew.
  let snapshot: Uint8Array | undefined;
  let isShared = true;
  return {
    writesUnchanged: false,
    writesConditionally: true,
    notePlace: "server",
    async read() {
      if (snapshot === undefined || !isShared) snapshot = await channel.request({ kind: "readState" });
      return { value: snapshot, diagnostics: [] };
    },
    async write(next, details) {
      isShared = false;
      await channel.request({ kind: "writeState", onlyMoves: details?.onlyMoves }, next);
      return [];
    },
    locking: {
      async tryLock({ id }) {
        if (action !== "plan") isShared = false;
        return { kind: "locked", id, diagnostics: [] };
      },
      unlock: async () => ({ kind: "unlocked" }),
      confirm: async () => ((await attempt({ kind: "confirmLock" }, nothing)).kind === "done" ? "held" : "lost"),
    },
    sideObjects: {
      endWithState: true,
      put: (name, data) => attempt({ kind: "writeJournal", name }, nothing, data),
      get: (name) => attempt({ kind: "readJournal", name }, (reply) => (reply.length > 0 ? reply : undefined)),
      list: () => attempt({ kind: "listJournal" }, (reply) => reply.toString().match(/\S+/g) ?? []),
      delete: (name) => attempt({ kind: "deleteJournal", name }, nothing),
    },
  };
}

/** A plan writes the state when it recovers an interrupted apply. Without the lock, only this job sees that. */
function privateCopy(channel: WorkerChannel): StateStore {
  let snapshot: Uint8Array | undefined;
  const refuse = async () => ({ kind: "failed", message: "This run does not hold the workspace's lock." }) as const;
  return {
    writesUnchanged: false,
    async read() {
      snapshot ??= await channel.request({ kind: "readState" });
      return { value: snapshot, diagnostics: [] };
    },
    async write(next) {
      snapshot = next;
      return [];
    },
    sideObjects: {
      endWithState: true,
      async list() {
        // The server refuses while an apply is running.
        const names = await channel.request({ kind: "listJournal" }).then(String, () => marksName);
        return { kind: "done", value: names.match(/\S+/g) ?? [] };
      },
      async get(name) {
        const content = await channel.request(
          name === marksName ? { kind: "readMarks" } : { kind: "readJournal", name },
        );
        return { kind: "done", value: content.length > 0 ? content : undefined };
      },
      put: refuse,
      delete: refuse,
    },
  };
}
