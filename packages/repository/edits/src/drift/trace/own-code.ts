import { lstatSync, statSync } from "node:fs";
import path from "node:path";
import { type SourceFile, sourceFile } from "@landform/analysis";
import type { SourceRange } from "@landform/diagnostics";
import { isScriptFile } from "@landform/hcl";
import type { Project } from "@landform/project";
import type { WatchedPlan } from "@landform/project/watch";
import { isWithin, realPath } from "@landform/system";
import type { Draft } from "../../files/draft.js";
import { downloadDirectories, generatedDirectories } from "../../files/own-path.js";
import { directoryOf, type Planned } from "../../proof/planned.js";
import type { ParsedFiles } from "../text/parsed-files.js";

/** The real path of the file to edit, or the reason why the file must not be edited. */
export type Ownership = { readonly file: string } | { readonly reason: "downloaded" | "program" | "generated" };

/** Reads the files of a plan, with the edits made so far, and knows which of them the user maintains. */
export class OwnCode {
  /** The directory in which the user runs the command. For a Terragrunt unit, that is not its working copy. */
  readonly directory: string;
  readonly cache: ParsedFiles;
  readonly #project: Project;
  readonly #originalOf: WatchedPlan["originalOf"];
  readonly #draft: Draft;
  readonly #ownership = new Map<string, Ownership>();
  readonly #sources = new Map<string, Uint8Array | undefined>();

  constructor(planned: Planned, draft: Draft, cache: ParsedFiles) {
    this.directory = directoryOf(planned);
    this.cache = cache;
    this.#project = planned.project;
    this.#originalOf = planned.originalOf;
    this.#draft = draft;
  }

  ownership(filename: string): Ownership {
    const found = this.#ownership.get(filename) ?? this.#findOwnership(filename);
    this.#ownership.set(filename, found);
    return found;
  }

  /** The absolute path of a file. For one in a unit's working copy, the path of its source. */
  originalPath(filename: string): string {
    return path.resolve(this.#originalOf?.(filename) ?? filename);
  }

  isLink(filename: string): boolean {
    return lstatSync(this.originalPath(filename), { throwIfNoEntry: false })?.isSymbolicLink() === true;
  }

  textAt({ filename, start, end }: SourceRange): string {
    return new TextDecoder().decode(this.source(filename)?.subarray(start.byte, end.byte));
  }

  source(filename: string): Uint8Array | undefined {
    if (!this.#sources.has(filename)) this.#sources.set(filename, this.#read(filename));
    return this.#sources.get(filename);
  }

  #read(filename: string): Uint8Array | undefined {
    const file = realPath(this.originalPath(filename));
    try {
      return file !== undefined && statSync(file).isFile() ? this.#draft.source(file) : undefined;
    } catch {
      // Ignore read errors: the trace also visits branches that are not taken, whose files may not exist.
      return undefined;
    }
  }

  parsed(filename: string): SourceFile | undefined {
    const source = this.source(filename);
    return source && this.cache.configurations.parseOnce(filename, source, () => sourceFile(filename, source));
  }

  #findOwnership(filename: string): Ownership {
    const { directory, dataDirectory, sources } = this.#project;
    // A template can end in `.js` too, but is not among the files that the configuration is loaded from.
    const isLoaded = (): boolean => [...sources.keys()].some((each) => path.resolve(each) === path.resolve(filename));
    if (isScriptFile(filename) && isLoaded()) return { reason: "program" };
    const original = this.originalPath(filename);
    const file = filename === "" ? undefined : realPath(original);
    if (file === undefined) return { reason: "generated" };
    // Check only the path below the root, because the root itself may be inside `.terraform` or `node_modules`.
    const steps = [original, file].flatMap((each) => path.relative(this.originalPath(directory), each).split(path.sep));
    const isInCopy =
      this.originalPath(directory) !== path.resolve(directory) && isWithin(original, path.resolve(directory));
    const isInstalled = isWithin(original, path.resolve(path.dirname(dataDirectory.modulesManifest)));
    if (isInCopy || isInstalled || steps.some((step) => downloadDirectories.includes(step)))
      return { reason: "downloaded" };
    if (original.split(path.sep).some((step) => generatedDirectories.includes(step))) return { reason: "generated" };
    // A unit's `generate` block can overwrite a file of its source, and then editing the source has no effect.
    const read = sources.get(filename);
    const own = this.source(filename);
    const isOverwritten = original !== path.resolve(filename) && read && own && Buffer.compare(read, own) !== 0;
    return isOverwritten ? { reason: "generated" } : { file };
  }
}
