import type { SideObjects, StoreResult } from "@landform/state";

type Listing = StoreResult<readonly string[]>;
type Failure = Exclude<Listing, { readonly kind: "done" }>;

const nothing: Listing = { kind: "done", value: [] };

/**
 * All copies of one state: its files, and the side objects that releases up to 0.10.0 stored in its backend. Nothing is
 * written to the backend, because a rule that guards the state there may not guard a copy.
 */
export class CopyPlaces implements SideObjects {
  readonly encryption: string | undefined;
  readonly #files: SideObjects | undefined;
  readonly #backend: SideObjects | undefined;
  #inBackend: ReadonlySet<string> = new Set();
  #unlisted: Failure | undefined;

  constructor(files: SideObjects | undefined, backend: SideObjects | undefined) {
    this.#files = files;
    this.#backend = backend;
    this.encryption = backend?.encryption;
  }

  get hasFiles(): boolean {
    return this.#files !== undefined;
  }

  /** Why the last listing lacks one of the places. */
  get unlisted(): Failure | undefined {
    return this.#unlisted;
  }

  /** Lists the places that answer. `ofBackend` is a listing that the caller has made already. */
  async list(ofBackend?: Listing): Promise<{ readonly kind: "done"; readonly value: readonly string[] }> {
    const files = (await this.#files?.list()) ?? nothing;
    const stored = this.#backend === undefined ? nothing : (ofBackend ?? (await this.#backend.list()));
    this.#unlisted = [files, stored].find((listing) => listing.kind !== "done");
    this.#inBackend = new Set(namesIn(stored));
    return { kind: "done", value: [...namesIn(files), ...namesIn(stored)] };
  }

  async put(name: string, data: Uint8Array): Promise<StoreResult<void>> {
    return this.#files?.put(name, data) ?? { kind: "failed", message: "there is no folder for copies" };
  }

  async get(name: string): Promise<StoreResult<Uint8Array | undefined>> {
    return this.#placeOf(name)?.get(name) ?? { kind: "done", value: undefined };
  }

  async delete(name: string): Promise<StoreResult<void>> {
    return this.#placeOf(name)?.delete(name) ?? { kind: "done", value: undefined };
  }

  #placeOf(name: string): SideObjects | undefined {
    return this.#inBackend.has(name) ? this.#backend : this.#files;
  }
}

function namesIn(listing: Listing): readonly string[] {
  return listing.kind === "done" ? listing.value : [];
}
