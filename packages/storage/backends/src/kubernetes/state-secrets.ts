import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { limits } from "@landform/diagnostics";
import type { SideObjects, StoreResult } from "@landform/state";
import {
  absent,
  done,
  failed,
  inTurn,
  mapResult,
  type Refusal,
  type StateObject,
  type StoredSnapshot,
} from "../object-storage/storage.js";
import { gunzipState, stateTooLarge } from "../state-size.js";
import {
  type ApiObject,
  type Labels,
  type Namespace,
  newObject,
  secretData,
  withSecretData,
} from "./kubernetes-api.js";

export interface StatePlace {
  readonly namespace: Namespace;
  readonly name: string;
  /** The labels that identify the workspace's Secrets, and all labels of a new one. */
  readonly selector: Labels;
  readonly labels: Labels;
  /** Holds the parts of a large state while they are being written. */
  readonly staging: SideObjects;
}

/** The most data that a Secret holds. */
const partBytes = 1024 * 1024;
const stagedAnnotation = "landformStagedParts";

/** Terraform rejects this as a state, with an error that quotes the text. It ignores the parts after the gzip stream. */
const notice = Buffer.from(
  JSON.stringify({
    version: 4,
    terraform_version:
      "landform has not finished writing this state, and nothing is lost. If its run has ended, run: landform force-unlock LOCK_ID. landform plan shows the ID",
  }),
);

/**
 * A gzipped state in the Secret `NAME`, continued in `NAME-part-1` and so on if it is large, as Terraform stores it.
 *
 * Several Secrets cannot be replaced at once. So all parts are first staged under other names. The commit is the
 * conditional write of a notice to the first Secret, which names them. The parts are then copied to their places, the
 * first one last. After an interrupted write, we read the staged parts, and Terraform shows the notice.
 */
export class StateSecrets implements StateObject {
  readonly location: string;
  readonly #place: StatePlace;
  /** The last read or write found or left the Secrets consistent. */
  #isWhole = false;

  constructor(place: StatePlace) {
    this.#place = place;
    this.location = place.namespace.secrets.location(place.name);
  }

  async read(): Promise<StoreResult<StoredSnapshot>> {
    const { namespace, name } = this.#place;
    const found = await namespace.secrets.get(name);
    if (found.kind !== "done") return found;
    const secret = found.value;
    this.#isWhole = true;
    if (secret === undefined) return done({ data: undefined, version: absent });
    const first = secretData(secret, "tfstate");
    if (first.length === 0) return done({ data: undefined, version: secret.version });
    const partAt: PartAt = async (index) =>
      index === 0
        ? done(first)
        : mapResult(await namespace.secrets.get(this.#partName(index)), (part) => part && secretData(part, "tfstate"));
    const stored = await assemble(partAt);
    const stage = secret.annotations[stagedAnnotation];
    const isInterrupted = stored.kind === "done" && stage !== undefined && (stored.value?.equals(notice) ?? true);
    this.#isWhole = !isInterrupted;
    const state = isInterrupted ? await assemble((index) => this.#stagedPart(secret, index)) : stored;
    if (state.kind !== "done") return state;
    if (state.value !== undefined) return done({ data: state.value, version: secret.version });
    // A reader without the lock may have met a write, which has ended since.
    const again = await namespace.secrets.get(name);
    if (again.kind === "done" && again.value?.version !== secret.version) return this.read();
    const damage = `${this.location} is damaged, or one of its parts is missing`;
    return mapResult(await readParts(partAt), (parts) => ({
      data: Buffer.concat(parts),
      version: secret.version,
      damage,
    }));
  }

  /** Earlier releases committed with the first part itself, and did not stage it. */
  async #stagedPart(secret: ApiObject, index: number): Promise<StoreResult<Uint8Array | undefined>> {
    const first = secretData(secret, "tfstate");
    if (index === 0 && first.length === partBytes) return done(first);
    return this.#place.staging.get(`${secret.annotations[stagedAnnotation]}-${index}`);
  }

  async write(snapshot: Uint8Array, version: string | undefined): Promise<StoreResult<string> | Refusal> {
    const { namespace, name, labels, staging } = this.#place;
    const found = await namespace.secrets.get(name);
    if (found.kind !== "done") return found;
    const current = found.value ?? newObject(name, labels);
    if (version !== undefined && version !== current.version)
      return { kind: "refused", message: `${this.location} has changed` };

    const packed = await promisify(gzip)(snapshot);
    const parts = Array.from({ length: Math.ceil(packed.length / partBytes) }, (_, index) =>
      packed.subarray(index * partBytes, (index + 1) * partBytes),
    );
    const stage = parts.length > 1 ? createHash("sha256").update(packed).digest("hex").slice(0, 16) : undefined;
    const toStage = stage === undefined ? [] : [...parts.entries()];
    const staged = await inTurn(toStage, ([index, part]) => staging.put(`${stage}-${index}`, part));
    if (staged.kind !== "done") return staged;

    const { [stagedAnnotation]: earlierStage, ...kept } = current.annotations;
    const annotations = { ...kept, encoding: "gzip", ...(stage && { [stagedAnnotation]: stage }) };
    const next = { ...current, labels: { ...current.labels, ...labels }, annotations };
    this.#isWhole = stage === undefined;
    const content = stage === undefined ? packed : await promisify(gzip)(notice);
    const committed = await this.#commit(withSecretData(next, "tfstate", content));
    if (committed.kind !== "done") return committed;
    if (stage !== undefined) return this.#putInPlace({ ...next, version: committed.value }, parts);
    const wasLarge = earlierStage !== undefined || secretData(current, "tfstate").length >= partBytes;
    const tidied = wasLarge ? await this.#deletePartsAfter(0) : done(undefined);
    return tidied.kind === "done" ? committed : tidied;
  }

  /** Copy the staged parts of an interrupted write to their places, so that Terraform can read the state again. */
  async completeWrite(): Promise<void> {
    const { namespace, name } = this.#place;
    const read = this.#isWhole ? undefined : await this.read();
    if (read?.kind !== "done" || read.value.damage !== undefined || this.#isWhole) return;
    const found = await namespace.secrets.get(name);
    const secret = found.kind === "done" ? found.value : undefined;
    if (secret?.version !== read.value.version || secret === undefined) return;
    const parts = await readParts((index) => this.#stagedPart(secret, index));
    if (parts.kind === "done" && parts.value.length > 1) await this.#putInPlace(secret, parts.value);
  }

  /** Returns the new version of the first Secret. */
  async #putInPlace(secret: ApiObject, parts: readonly Uint8Array[]): Promise<StoreResult<string> | Refusal> {
    const [first = new Uint8Array(), ...further] = parts;
    const written = await inTurn([...further.entries()], ([index, part]) => this.#writePart(index + 1, part));
    if (written.kind !== "done") return written;
    const saved = await this.#commit(withSecretData(secret, "tfstate", first));
    if (saved.kind !== "done") return saved;
    this.#isWhole = true;
    const tidied = await this.#deletePartsAfter(further.length);
    return tidied.kind === "done" ? saved : tidied;
  }

  #writePart(index: number, data: Uint8Array): Promise<StoreResult<void>> {
    const { namespace, labels } = this.#place;
    const secret = { ...newObject(this.#partName(index), labels), annotations: { encoding: "gzip" } };
    return namespace.secrets.overwrite(withSecretData(secret, "tfstate", data));
  }

  async delete(): Promise<StoreResult<void>> {
    const { namespace, name } = this.#place;
    const steps = [
      () => namespace.secrets.delete(name),
      () => this.#deletePartsAfter(0),
      () => namespace.leases.delete(`lock-${name}`),
    ];
    return inTurn(steps, (step) => step());
  }

  /** The further parts must follow even if the answer to this write was lost and its repetition refused. */
  async #commit(secret: ApiObject): Promise<StoreResult<string> | Refusal> {
    const { secrets } = this.#place.namespace;
    const saved = await secrets.save(secret);
    if (saved.kind !== "refused") return saved;
    const found = await secrets.get(secret.name);
    if (found.kind !== "done" || found.value === undefined) return saved;
    const isOwn =
      secretData(found.value, "tfstate").equals(secretData(secret, "tfstate")) &&
      found.value.annotations[stagedAnnotation] === secret.annotations[stagedAnnotation];
    return isOwn ? done(found.value.version) : saved;
  }

  /** Also deletes all staged parts. */
  async #deletePartsAfter(last: number): Promise<StoreResult<void>> {
    const { namespace, name, selector, staging } = this.#place;
    const [secrets, staged] = await Promise.all([namespace.secrets.list(selector), staging.list()]);
    if (secrets.kind !== "done") return secrets;
    if (staged.kind !== "done") return staged;
    const prefix = `${name}-part-`;
    const surplus = secrets.value.filter(
      (part) => part.name.startsWith(prefix) && Number(part.name.slice(prefix.length)) > last,
    );
    const deleted = await inTurn(surplus, (part) => namespace.secrets.delete(part.name));
    return deleted.kind === "done" ? inTurn(staged.value, (part) => staging.delete(part)) : deleted;
  }

  #partName(index: number): string {
    return `${this.#place.name}-part-${index}`;
  }
}

type PartAt = (index: number) => Promise<StoreResult<Uint8Array | undefined>>;

/** Up to the first that is not full. */
async function readParts(partAt: PartAt): Promise<StoreResult<readonly Uint8Array[]>> {
  const parts: Uint8Array[] = [];
  do {
    const part = await partAt(parts.length);
    if (part.kind !== "done") return part;
    if (part.value === undefined) break;
    if (parts.length * partBytes + part.value.length > limits.stateBytes) return failed(stateTooLarge);
    parts.push(part.value);
  } while (parts.at(-1)?.length === partBytes);
  return done(parts);
}

/** Join parts and decompress them. The value is undefined if they do not make up one intact gzip stream. */
async function assemble(partAt: PartAt): Promise<StoreResult<Buffer | undefined>> {
  const parts = await readParts(partAt);
  if (parts.kind !== "done") return parts;
  if (parts.value.length === 0) return done(undefined);
  const state = await gunzipState(Buffer.concat(parts.value));
  if (state === stateTooLarge) return failed(state);
  return done(typeof state === "string" ? undefined : state);
}
