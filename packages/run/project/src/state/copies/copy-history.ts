import type { SideObjects, StateVersions, StoreResult } from "@landform/state";
import { isComplete } from "./copy-names.js";
import { damagedDigest, findCopies, readHead, readSnapshot, type WrittenCopy } from "./copy-objects.js";
import { leadsTo, mostCopies } from "./copy-retention.js";

/** An earlier state that can be restored. */
export interface StateCopy {
  readonly id: string;
  /** The command that replaced this state. Undefined for a version that the backend keeps itself. */
  readonly operation: string | undefined;
  /** Who ran that command and when, or who wrote that version and when. Empty if a backend does not say. */
  readonly who: string;
  readonly created: string;
}

interface ReadCopy {
  readonly snapshot: Uint8Array;
  /** Restoring it undoes more than the commands that have kept copies. */
  readonly isOvertaken: boolean;
  /** The `contentDigest` of the state that replaced it, if that is recorded. */
  readonly after?: string;
}

/** The earlier states of a workspace, wherever they are kept. */
export interface CopyHistory {
  /** Newest first. */
  list(): Promise<StoreResult<readonly StateCopy[]>>;
  /** `current` is the `contentDigest` of the stored state. The value is undefined if there is no such copy. */
  read(id: string, current: string): Promise<StoreResult<ReadCopy | undefined>>;
}

export function historyInObjects(objects: SideObjects): CopyHistory {
  async function readHeads() {
    const listed = await findCopies(objects);
    if (listed.kind !== "done") return listed;
    const value = [];
    for (const copy of listed.value.filter(isComplete)) {
      const head = await readHead(objects, copy);
      if (head.kind !== "done") return head;
      value.push({ copy, head: head.value });
    }
    return { kind: "done", value } as const;
  }
  return {
    async list() {
      const found = await readHeads();
      if (found.kind !== "done") return found;
      const restorable = found.value.filter(({ head }) => head?.before !== damagedDigest);
      const value = restorable.map(({ copy, head }) => {
        const { operation, who, created } = head ?? { operation: "(unreadable)", who: "", created: "" };
        return { id: copy.id, operation, who, created };
      });
      return { kind: "done", value };
    },
    async read(id, current) {
      const found = await readHeads();
      if (found.kind !== "done") return found;
      const index = found.value.findIndex(({ copy }) => copy.id === id);
      const { copy, head } = found.value[index] ?? {};
      if (copy === undefined) return { kind: "done", value: undefined };
      if (head === undefined) return { kind: "failed", message: "it is damaged, or from a later version of landform" };
      const snapshot = await readSnapshot(objects, copy, head);
      if (snapshot.kind !== "done") return snapshot;
      const since = found.value
        .slice(0, index + 1)
        .flatMap((each) => (each.head ? [{ copy: each.copy, head: each.head }] : []));
      return {
        kind: "done",
        value: { snapshot: snapshot.value, isOvertaken: !isUnbroken(since, current), after: head.after },
      };
    },
  };
}

/** Whether each command's result, newest first, is what the next one found. Copies in between may have been deleted. */
function isUnbroken(copies: readonly WrittenCopy[], current: string): boolean {
  return copies.every(({ copy, head }, index) => {
    const { before = current, unbrokenSince = Number.POSITIVE_INFINITY } = copies[index - 1]?.head ?? {};
    return leadsTo(head, before) || unbrokenSince <= copy.number;
  });
}

export function historyInVersions(versions: StateVersions): CopyHistory {
  return {
    async list() {
      const listed = await versions.list(mostCopies + 1);
      if (listed.kind !== "done") return listed;
      return { kind: "done", value: listed.value.slice(1).map((version) => ({ ...version, operation: undefined })) };
    },
    async read(id) {
      const read = await versions.read(id);
      if (read.kind !== "done") return read;
      if (read.value === undefined) return { kind: "done", value: undefined };
      const latest = await versions.list(2);
      const isRecent = latest.kind === "done" && latest.value.some((version) => version.id === id);
      return { kind: "done", value: { snapshot: read.value, isOvertaken: !isRecent } };
    },
  };
}
