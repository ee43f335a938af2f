import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { type Diagnostic, limits, type WithDiagnostics } from "@landform/diagnostics";
import {
  type ReadOptions,
  type SideObjects,
  type SnapshotDetails,
  type StateStore,
  stateConflict,
} from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
import { OwnSnapshots } from "../own-snapshots.js";
import { damagedRead, loadingProblem, problem, savingProblem, sideObjectsRemain } from "../remote-problems.js";
import { gunzipState, stateTooLarge } from "../state-size.js";
import { type ConsulClient, type ConsulResult, consulError, type Entry, type Operation } from "./consul-client.js";
import type { ConsulSettings } from "./consul-settings.js";
import { consulSideObjects } from "./consul-side-objects.js";
import { SessionLock } from "./session-lock.js";

/** In base64, this fits Consul's limit of 512 KiB for a transaction. */
const chunkBytes = 380 * 1024;

/** What the key of a large state holds instead of the state. `hash` is the MD5 of the uncompressed state. */
interface Manifest {
  readonly hash: string;
  readonly chunks: readonly string[];
}

/** One value of the state's key. `modifyIndex` is 0 while the key does not exist. */
interface Revision {
  readonly modifyIndex: number;
  readonly manifest: Manifest | undefined;
}

interface Content {
  readonly state: Buffer | undefined;
  /** Why `state` is not what was written. */
  readonly damage?: string;
}

/** One state under a key. A write fails if the key has changed since it was read. */
export class ConsulStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly writesConditionally = true;
  readonly sideObjects: SideObjects;
  readonly locking?: SessionLock;
  readonly #client: ConsulClient;
  readonly #key: string;
  readonly #folder: string;
  readonly #gzip: boolean;
  readonly #own = new OwnSnapshots();
  #revision: Revision = { modifyIndex: 0, manifest: undefined };

  constructor(client: ConsulClient, key: string, { gzip, lock }: ConsulSettings) {
    this.#client = client;
    this.#key = key;
    this.#folder = key.replace(/\/+$/, "");
    this.#gzip = gzip;
    this.sideObjects = consulSideObjects(client, this.#sidePrefix);
    if (lock) this.locking = new SessionLock(client, this.#folder);
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const result = await this.#read();
    if (result.kind !== "ok") return { value: undefined, diagnostics: [loadingProblem(result.message)] };
    const { state, revision, damage } = result.value;
    if (damage === undefined || options?.acceptsDamage === true) {
      this.#revision = revision;
      this.#own.confirm(state);
    }
    return damage === undefined ? { value: state, diagnostics: [] } : damagedRead(state, damage, options);
  }

  /** New chunks are written first. One transaction then switches to them and deletes the old ones. */
  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    const isConditional = !this.#own.isEmpty && details?.isForced !== true;
    const replaced = isConditional ? ({ kind: "ok", value: this.#revision } as const) : await this.#readRevision();
    if (replaced.kind !== "ok") return [savingProblem(replaced.message)];
    const payload = this.#gzip ? gzipSync(snapshot) : snapshot;
    const chunked = payload.length > chunkBytes ? await this.#writeChunks(payload, md5(snapshot)) : undefined;
    if (chunked?.kind === "consulError") return [savingProblem(chunked.message)];
    const commit = (revision: Revision) =>
      this.#commit(isConditional ? "cas" : "set", payload, chunked?.value, revision);
    if (isConditional) this.#own.add(snapshot);
    let result = await commit(replaced.value);
    if (result.kind !== "ok" && result.status === 409) {
      const stored = await this.#read();
      if (stored.kind === "ok" && !this.#own.has(stored.value.state)) return [stateConflict(`the key ${this.#key}`)];
      if (stored.kind === "ok") result = await commit(stored.value.revision);
    }
    if (result.kind !== "ok") return [savingProblem(result.message)];
    this.#revision = result.value;
    this.#own.confirm(snapshot);
    return [];
  }

  async delete(): Promise<readonly Diagnostic[]> {
    const revision = await this.#readRevision();
    if (revision.kind !== "ok") return [problem(revision.message)];
    // A token that is limited to the state's key sees no side objects, and may not delete their tree.
    const sideKeys = await this.sideObjects.list();
    const hasSideObjects = sideKeys.kind === "done" && sideKeys.value.length > 0;
    const result = await this.#client.transact([
      { Verb: "delete", Key: this.#key },
      ...this.#chunkDeletion(revision.value.manifest),
      ...(hasSideObjects ? [{ Verb: "delete-tree", Key: this.#sidePrefix } as const] : []),
    ]);
    return result.kind === "ok" ? sideObjectsRemain(sideKeys) : [problem(result.message)];
  }

  get #sidePrefix(): string {
    return `${this.#folder}/.landform/`;
  }

  async #commit(
    verb: "cas" | "set",
    payload: Uint8Array,
    manifest: Manifest | undefined,
    replaced: Revision,
  ): Promise<ConsulResult<Revision>> {
    const content = manifest ? JSON.stringify({ chunks: manifest.chunks, "current-hash": manifest.hash }) : payload;
    const result = await this.#client.transact([
      { Verb: verb, Key: this.#key, Value: Buffer.from(content).toString("base64"), Index: replaced.modifyIndex },
      ...(manifest?.hash === replaced.manifest?.hash ? [] : this.#chunkDeletion(replaced.manifest)),
    ]);
    if (result.kind !== "ok") return result;
    const modifyIndex = memberAt(result.value, "Results", 0, "KV", "ModifyIndex");
    if (typeof modifyIndex !== "number") return consulError("Consul did not confirm the write");
    return { kind: "ok", value: { modifyIndex, manifest } };
  }

  async #readRevision(): Promise<ConsulResult<Revision>> {
    const entry = await this.#client.get(this.#key);
    return entry.kind === "ok" ? { kind: "ok", value: revisionOf(entry.value) } : entry;
  }

  async #read(): Promise<ConsulResult<Content & { readonly revision: Revision }>> {
    const entry = await this.#client.get(this.#key);
    if (entry.kind !== "ok") return entry;
    const revision = revisionOf(entry.value);
    if (entry.value === undefined) return { kind: "ok", value: { state: undefined, revision } };
    const content = await (revision.manifest ? this.#readChunks(revision.manifest) : decompress(entry.value.bytes));
    return content.kind === "ok" ? { kind: "ok", value: { ...content.value, revision } } : content;
  }

  async #readChunks({ hash, chunks }: Manifest): Promise<ConsulResult<Content>> {
    const parts: Buffer[] = [];
    let size = 0;
    let damage: string | undefined;
    for (const key of chunks) {
      const chunk = await this.#client.get(key);
      if (chunk.kind !== "ok") return chunk;
      if (chunk.value === undefined) damage ??= `Key "${key}" could not be found`;
      else parts.push(chunk.value.bytes);
      size += chunk.value?.bytes.length ?? 0;
      if (size > limits.stateBytes) return consulError(stateTooLarge);
    }
    if (damage !== undefined) return { kind: "ok", value: { state: Buffer.concat(parts), damage } };
    const content = await decompress(Buffer.concat(parts));
    if (content.kind !== "ok" || content.value.damage !== undefined || md5(content.value.state) === hash)
      return content;
    return { kind: "ok", value: { state: content.value.state, damage: wrongChecksum } };
  }

  async #writeChunks(payload: Uint8Array, hash: string): Promise<ConsulResult<Manifest>> {
    const chunks: string[] = [];
    for (let start = 0; start < payload.length; start += chunkBytes) {
      const key = `${this.#folder}/tfstate.${hash}/${chunks.length}`;
      const result = await this.#client.put(`kv/${key}`, payload.subarray(start, start + chunkBytes));
      if (result.kind !== "ok") return result;
      chunks.push(key);
    }
    return { kind: "ok", value: { hash, chunks } };
  }

  #chunkDeletion(manifest: Manifest | undefined): readonly Operation[] {
    return manifest === undefined ? [] : [{ Verb: "delete-tree", Key: `${this.#folder}/tfstate.${manifest.hash}/` }];
  }
}

function revisionOf(entry: Entry | undefined): Revision {
  return { modifyIndex: entry?.modifyIndex ?? 0, manifest: entry && decodeManifest(entry.bytes) };
}

function decodeManifest(bytes: Buffer): Manifest | undefined {
  const document = parseDocument(bytes);
  const [hash, chunks] = [memberAt(document, "current-hash"), memberAt(document, "chunks")];
  return typeof hash === "string" && Array.isArray(chunks) ? { hash, chunks: chunks.map(String) } : undefined;
}

/** Compression is recognized by gzip's first byte, whatever the `gzip` argument says now. */
async function decompress(payload: Buffer): Promise<ConsulResult<Content & { readonly state: Buffer }>> {
  const state = payload[0] === 0x1f ? await gunzipState(payload) : payload;
  if (state === stateTooLarge) return consulError(state);
  return { kind: "ok", value: typeof state === "string" ? { state: payload, damage: state } : { state } };
}

const wrongChecksum =
  "The stored state does not have the checksum that was recorded with it. A write may be in progress: try again.";

function md5(bytes: Uint8Array): string {
  return createHash("md5").update(bytes).digest("hex");
}
