import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { declaredVariables } from "@landform/analysis";
import { isStacksFile, parseFile, selectFiles } from "@landform/config";
import { dialects } from "@landform/dialect";
import { disk, type FileReader, namesIn, undefinedOnError } from "../file-reader.js";
import {
  isLocalSource,
  type ModuleOutline,
  mergeOutlines,
  outlineOfFile,
  outlineOfStackFile,
  unknownOutline,
} from "./module-outline.js";

const terragruntFiles = /^(?:terragrunt\.(?:hcl|hcl\.json)|\.terragrunt-(?:excludes|filters))$/;

/** Finds backend blocks and local module calls without `init`. Errors are left to the loading of the configuration. */
export class ModuleScanner {
  readonly #scanned = new Map<string, ScannedModule>();
  readonly #blockOutlines = new Map<string, ModuleOutline>();
  readonly files: FileReader;

  constructor(files = disk) {
    this.files = files;
  }

  /** Scan the module in the absolute path `directory`. Pass its file `names` if they are already listed. */
  scan(directory: string, names?: readonly string[]): ScannedModule {
    const known = this.#scanned.get(directory);
    if (known !== undefined) return known;
    const scanned = new ScannedModule(
      directory,
      names ?? namesIn(directory, this.files),
      this.files,
      this.#blockOutlines,
    );
    this.#scanned.set(directory, scanned);
    return scanned;
  }

  /** Scan `directory` again when it is next needed. */
  forget(directory: string): void {
    this.#scanned.delete(directory);
  }

  /** The local modules that `directory` calls, directly or not. */
  modulesOf(directory: string): readonly string[] {
    const found = new Set(this.scan(directory).calls());
    for (const module of found) for (const called of this.scan(module).calls()) found.add(called);
    return [...found];
  }
}

/** What a directory's files say without `init`. The methods read the files when they are first called. */
export class ScannedModule {
  /** The names of the entries in the module's directory. */
  readonly names: readonly string[];
  readonly hasConfiguration: boolean;
  /** Whether the module has TypeScript files, whose blocks the scan cannot see. */
  readonly hasPrograms: boolean;
  readonly hasTerragruntFile: boolean;
  /** Whether the directory is a Terraform Stack. It then has no configuration in the usual sense. */
  readonly isStack: boolean;
  readonly #directory: string;
  readonly #files: FileReader;
  readonly #blockOutlines: Map<string, ModuleOutline>;
  readonly #hclFiles: readonly string[];
  readonly #hasOverrides: boolean;
  #outline: ModuleOutline | undefined;
  #calls: readonly string[] | undefined;
  #variables: ReadonlyMap<string, boolean> | undefined;

  constructor(
    directory: string,
    names: readonly string[],
    files: FileReader,
    blockOutlines: Map<string, ModuleOutline>,
  ) {
    const { primary, overrides, programs } = selectFiles(names, dialects.tofu);
    this.names = names;
    this.hasConfiguration = primary.length + programs.length > 0;
    this.hasPrograms = programs.length > 0;
    this.hasTerragruntFile = names.some((name) => terragruntFiles.test(name));
    this.isStack = !this.hasConfiguration && !this.hasTerragruntFile && names.some(isStacksFile);
    this.#directory = directory;
    this.#files = files;
    this.#blockOutlines = blockOutlines;
    this.#hclFiles = this.isStack ? names.filter(isStacksFile) : [...primary, ...overrides];
    this.#hasOverrides = overrides.length > 0;
  }

  outline(): ModuleOutline {
    this.#outline ??= this.#readOutline();
    return this.#outline;
  }

  hasBackend(): boolean {
    return this.outline().backends.length > 0;
  }

  /** Whether the module has a backend or a local state. */
  hasOwnState(): boolean {
    return this.names.some((name) => /^terraform\.tfstate(?:\.d)?$/.test(name)) || this.hasBackend();
  }

  /** Whether each file starts with an argument. Such files are for `-backend-config`, although they end in `.tf`. */
  hasOnlyArguments(): boolean {
    return (
      this.hasConfiguration && !this.hasPrograms && this.#hclFiles.every((name) => startsWithArgument(this.#read(name)))
    );
  }

  /** The absolute paths of the local modules that this module calls. */
  calls(): readonly string[] {
    this.#calls ??= this.outline()
      .calls.map(({ source = "" }) => source)
      .filter(isLocalSource)
      .map((source) => path.resolve(this.#directory, source));
    return this.#calls;
  }

  /** The module's variables, each with whether it is required. */
  variables(): ReadonlyMap<string, boolean> {
    this.#variables ??= new Map(
      this.#hclFiles.flatMap((name) => {
        const bytes = this.#read(name);
        if (bytes === undefined || !mayContain(bytes, name, "variable")) return [];
        return declaredVariables(parseFile(bytes, this.#files.spell(path.join(this.#directory, name))).value);
      }),
    );
    return this.#variables;
  }

  /** Read the files again after one has changed. False if `calls`, `variables` or `hasBackend` now gives another answer. */
  isCurrent(): boolean {
    const now = new ScannedModule(this.#directory, this.names, this.#files, new Map());
    if (this.#variables !== undefined && !isDeepStrictEqual(this.#variables, now.variables())) return false;
    if (this.#outline === undefined) return true;
    return this.hasBackend() === now.hasBackend() && isDeepStrictEqual(this.calls(), now.calls());
  }

  #readOutline(): ModuleOutline {
    const outline = mergeOutlines(
      this.#hclFiles.map((name) => {
        const bytes = this.#read(name);
        if (bytes === undefined) return unknownOutline;
        return this.isStack ? outlineOfStackFile(bytes, name) : outlineOfFile(bytes, name, this.#blockOutlines);
      }),
    );
    const isPlain = this.hasConfiguration && !this.hasPrograms && !this.#hasOverrides && !hasShadowedFile(this.names);
    return isPlain ? outline : { ...outline, isComplete: false };
  }

  #read(name: string): Uint8Array | undefined {
    return undefinedOnError(() => this.#files.read(path.join(this.#directory, name)));
  }
}

function startsWithArgument(bytes: Uint8Array | undefined): boolean {
  const start = new TextDecoder().decode(bytes?.subarray(0, 4096));
  return /^[\w-]+[ \t]*=/.test(start.replace(/(?:#|\/\/).*/g, "").trimStart());
}

/** Whether OpenTofu reads a `.tofu` file in place of a `.tf` file that Terraform reads. */
function hasShadowedFile(names: readonly string[]): boolean {
  return names.some(
    (name) => /\.tofu(?:\.json)?$/.test(name) && names.includes(name.replace(/\.tofu(\.json)?$/, ".tf$1")),
  );
}

/** A quick test for whether a file may contain `keyword`. It allows for JSON escapes and UTF-16. */
function mayContain(bytes: Uint8Array, name: string, keyword: string): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return name.endsWith(".json") || buffer.includes(0) || buffer.includes(keyword);
}
