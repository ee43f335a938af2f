import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { type Diagnostic, messageOf, type WithDiagnostics } from "@landform/diagnostics";
import type { StateLocking, StateStore } from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
import { loadingProblem, problem, savingProblem } from "../remote-problems.js";
import { type ConsulClient, type ConsulResult, consulError, type Operation } from "./consul-client.js";
import type { ConsulSettings } from "./consul-settings.js";
import { SessionLock } from "./session-lock.js";

/** In base64, this fits Consul's limit of 512 KiB for a transaction. */
const chunkBytes = 380 * 1024;

/** What the key of a large state holds instead of the state. `hash` is the MD5 of the uncompressed state. */
interface Manifest {
  readonly hash: string;
  readonly chunks: readonly string[];
}

/** One state under a key. A write fails if the key has changed since it was read. */
export class ConsulStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly locking?: StateLocking;
  readonly #client: ConsulClient;
  readonly #key: string;
  readonly #folder: string;
  readonly #gzip: boolean;
  /** 0 while the key does not exist. */
  #modifyIndex = 0;
  #manifest: Manifest | undefined;

  constructor(client: ConsulClient, key: string, { gzip, lock }: ConsulSettings) {
    this.#client = client;
    this.#key = key;
    this.#folder = key.replace(/\/+$/, "");
    this.#gzip = gzip;
    if (lock) this.locking = new SessionLock(client, this.#folder);
  }

  async read(): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const result = await this.#read();
    if (result.kind !== "ok") return { value: undefined, diagnostics: [loadingProblem(result.message)] };
    return { value: result.value, diagnostics: [] };
  }

  /** New chunks are written first. One transaction then switches to them and deletes the old ones. */
  async write(snapshot: Uint8Array): Promise<readonly Diagnostic[]> {
    const payload = this.#gzip ? gzipSync(snapshot) : snapshot;
    const chunked = payload.length > chunkBytes ? await this.#writeChunks(payload, md5(snapshot)) : undefined;
    if (chunked?.kind === "consulError") return [savingProblem(chunked.message)];
    const manifest = chunked?.value;
    const content = manifest ? JSON.stringify({ chunks: manifest.chunks, "current-hash": manifest.hash }) : payload;
    const result = await this.#client.transact([
      { Verb: "cas", Key: this.#key, Value: Buffer.from(content).toString("base64"), Index: this.#modifyIndex },
      ...(manifest?.hash === this.#manifest?.hash ? [] : this.#chunkDeletion(this.#manifest)),
    ]);
    if (result.kind !== "ok") return [savingProblem(result.message)];
    const modifyIndex = memberAt(result.value, "Results", 0, "KV", "ModifyIndex");
    if (typeof modifyIndex !== "number") return [savingProblem("Consul did not confirm the write")];
    this.#modifyIndex = modifyIndex;
    this.#manifest = manifest;
    return [];
  }

  async delete(): Promise<readonly Diagnostic[]> {
    const entry = await this.#client.get(this.#key);
    if (entry.kind !== "ok") return [problem(entry.message)];
    const chunks = this.#chunkDeletion(entry.value && decodeManifest(entry.value.bytes));
    const result = await this.#client.transact([{ Verb: "delete", Key: this.#key }, ...chunks]);
    return result.kind === "ok" ? [] : [problem(result.message)];
  }

  async #read(): Promise<ConsulResult<Buffer | undefined>> {
    const entry = await this.#client.get(this.#key);
    if (entry.kind !== "ok") return entry;
    this.#modifyIndex = entry.value?.modifyIndex ?? 0;
    this.#manifest = entry.value && decodeManifest(entry.value.bytes);
    if (entry.value === undefined) return { kind: "ok", value: undefined };
    return this.#manifest === undefined ? decompress(entry.value.bytes) : this.#readChunks(this.#manifest);
  }

  async #readChunks({ hash, chunks }: Manifest): Promise<ConsulResult<Buffer>> {
    const parts: Buffer[] = [];
    for (const key of chunks) {
      const chunk = await this.#client.get(key);
      if (chunk.kind !== "ok") return chunk;
      if (chunk.value === undefined) return consulError(`Key "${key}" could not be found`);
      parts.push(chunk.value.bytes);
    }
    const state = decompress(Buffer.concat(parts));
    if (state.kind !== "ok" || md5(state.value) === hash) return state;
    return consulError("The remote state does not match the expected hash");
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

function decodeManifest(bytes: Buffer): Manifest | undefined {
  const document = parseDocument(bytes);
  const [hash, chunks] = [memberAt(document, "current-hash"), memberAt(document, "chunks")];
  return typeof hash === "string" && Array.isArray(chunks) ? { hash, chunks: chunks.map(String) } : undefined;
}

/** Compression is recognized by gzip's first byte, whatever the `gzip` argument says now. */
function decompress(payload: Buffer): ConsulResult<Buffer> {
  try {
    return { kind: "ok", value: payload[0] === 0x1f ? gunzipSync(payload) : payload };
  } catch (error) {
    return consulError(`gzip: ${messageOf(error)}`);
  }
}

function md5(bytes: Uint8Array): string {
  return createHash("md5").update(bytes).digest("hex");
}
