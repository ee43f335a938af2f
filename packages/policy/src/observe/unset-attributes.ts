import { callingFile, type UserFiles } from "@landform/typescript";
import { currentSite, type Site } from "./sites.js";

/** The attributes without a value that one call of a check has come across, by their names. */
export class UnsetAttributes {
  /** With the place where a package has first looked at each, if one has. */
  readonly seen = new Map<string, Site | undefined>();
  /** Those that are empty lists of blocks. */
  readonly blocks = new Set<string>();
  /** The policy's own code has read these. */
  readonly read = new Set<string>();
  /** It has compared these with null, or made a test that is examined as a near miss. */
  readonly handled = new Set<string>();
  readonly #files: UserFiles;
  readonly #steps: { readonly calls: number };
  #lastRead = "";
  /** Finding the caller is slow, and it is the same for all members of a listing, until the policy's next call. */
  #listing: { readonly view: object; readonly calls: number; isInPackage?: boolean } | undefined;

  constructor(files: UserFiles, steps: { readonly calls: number }) {
    this.#steps = steps;
    this.#files = files;
  }

  /** Any code has read, listed or asked for the attribute of `view`. */
  readonly noteSeen = (view: object, name: string, isBlocks: boolean): void => {
    if (isBlocks) this.blocks.add(name);
    if (this.seen.get(name) !== undefined) return;
    const listing =
      this.#listing?.view === view && this.#listing.calls === this.#steps.calls ? this.#listing : undefined;
    const isInPackage = listing?.isInPackage ?? this.#isInPackage();
    if (listing !== undefined) listing.isInPackage = isInPackage;
    this.seen.set(name, isInPackage ? currentSite(this.#files) : undefined);
  };

  noteListing(view: object): void {
    this.#listing = { view, calls: this.#steps.calls };
  }

  noteRead(name: string): void {
    this.#lastRead = name;
    this.read.add(name);
  }

  noteComparedWithNull(): void {
    this.handled.add(this.#lastRead);
  }

  /** Validators such as ajv generate their code. */
  #isInPackage(): boolean {
    const file = callingFile();
    if (file === undefined) return false;
    return file === "" || (/[\\/]node_modules[\\/]/.test(file) && this.#files.lineOf(file, 1) === undefined);
  }
}
