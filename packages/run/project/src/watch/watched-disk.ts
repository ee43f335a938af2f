import path from "node:path";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { dataDirectoryOf, lockFileName } from "@landform/installer";
import type { FileAccess } from "@landform/lang";
import { type ProcessEnvironment, WatchedFiles } from "@landform/system";
import { functionAccess } from "../function-access.js";
import type { ProjectOptions } from "../project-options.js";
import type { VariableOption } from "../variable-option.js";
import { nothingUnsaved, UnsavedContents, unsavedConfigFiles, unsavedFileAccess } from "./unsaved-files.js";

/** The files whose arrival in a module's directory can change a result. Editors' swap and backup files do not match. */
const moduleFileNames = /^[^.#].*\.(?:tf|tofu|tfvars|tf(?:vars|test|mock)\.json|(?:tf|tofu)\.json|hcl|[cm]?[jt]s)$/;
const variablesFileName = /^(?:terraform|.*\.auto)\.tfvars(?:\.json)?$/i;

/** The local disk for one run of a watched command. Whatever is read through it is added to `watched`. */
export class WatchedDisk {
  readonly watched = new WatchedFiles();
  readonly unsaved: UnsavedContents;
  readonly #disk: ConfigFiles;
  readonly #contents = new Map<string, Uint8Array>();
  readonly #earlier: ReadonlyMap<string, Uint8Array>;
  readonly #deferred: (() => void)[] = [];

  /** A file that is as it was in the `previous` run gets the same bytes, which `parseFile` does not parse again. */
  constructor(previous?: WatchedDisk, unsaved = nothingUnsaved) {
    this.unsaved = new UnsavedContents(unsaved);
    this.#disk = unsavedConfigFiles(nodeConfigFiles, this.unsaved);
    this.#earlier = previous === undefined ? new Map() : previous.#contents;
  }

  readonly files: ConfigFiles = {
    ...nodeConfigFiles,
    list: (directory) => {
      this.watched.names(directory, moduleFileNames);
      return this.#disk.list(directory);
    },
    read: async (file) => {
      this.watched.file(file);
      const [bytes, earlier] = [await this.#disk.read(file), this.#earlier.get(file)];
      if (bytes === undefined) return undefined;
      const kept = earlier !== undefined && Buffer.compare(bytes, earlier) === 0 ? earlier : bytes;
      this.#contents.set(file, kept);
      return kept;
    },
  };

  /**
   * The options that make a project read through this disk. If the run `mayWrite` what functions such as `file` read, as a
   * test does, those files are watched only from `finish` on.
   */
  projectOptions({ mayWrite = false } = {}): Pick<ProjectOptions, "disk" | "fileAccess" | "onProgramRead" | "unsaved"> {
    const { files: disk, unsaved, onRead: onProgramRead } = this;
    return { disk, unsaved, fileAccess: this.#fileAccess(mayWrite), onProgramRead };
  }

  /** Name the paths that a path in a working copy may be a copy of, in falling precedence. */
  followCopies(originalsOf: (copy: string) => readonly string[]): void {
    this.watched.followCopies(originalsOf);
    this.unsaved.originalsOf = originalsOf;
  }

  #fileAccess(mayWrite: boolean): FileAccess {
    const files = unsavedFileAccess(functionAccess.files, this.unsaved);
    const add = (watch: () => void): void => void (mayWrite ? this.#deferred.push(watch) : watch());
    return {
      ...files,
      read: (file, options) => {
        add(() => this.watched.file(file));
        return files.read(file, options);
      },
      kindOf: (file) => {
        add(() => this.watched.existence(file));
        return files.kindOf(file);
      },
      list: (directory) => {
        add(() => this.watched.names(directory, /^(?!.*(?:\.sw[a-p]|~)$)/));
        return files.list(directory);
      },
    };
  }

  /** For the paths that programs and policies use. They may write all but their sources, so watching begins at `finish`. */
  readonly onRead = (file: string): void => {
    if (file.split(path.sep).includes("node_modules")) return;
    if (/\.[cm]?ts$/.test(file)) {
      this.watched.file(file);
      this.watched.names(path.dirname(file), moduleFileNames);
    } else
      this.#deferred.push(() => {
        this.watched.file(file);
        this.watched.names(file, /^[^.#].*(?<!~)$/);
      });
  };

  /** Watch what is read without `files`: the variables files, and the files that `init` writes. */
  async watchRoot(directory: string, env: ProcessEnvironment, variables: readonly VariableOption[]): Promise<void> {
    const { modulesManifest, backendState, workspaceName } = dataDirectoryOf(directory, env);
    const files = [
      ...[lockFileName, "package.json"].map((name) => path.join(directory, name)),
      ...variables.flatMap((option) => (option.kind === "file" ? [option.path] : [])),
    ];
    for (const file of [...files, modulesManifest, backendState, workspaceName]) this.watched.file(file);
    await this.watchVariables(directory);
  }

  /** Watch the variables files that are read automatically from `directory`. */
  async watchVariables(directory: string): Promise<void> {
    for (const name of (await this.files.list(directory)) ?? [])
      if (variablesFileName.test(name)) this.watched.file(path.join(directory, name));
  }

  /** Watch for configuration files in `directory`, and for new subdirectories, whose names rarely have a dot. */
  watchForModules(directory: string, inSubdirectories: boolean): void {
    this.watched.names(directory, moduleFileNames);
    if (inSubdirectories) this.watched.names(directory, /^[^.#]*[^.#~]$/);
  }

  /** The run, or a step of it, has written all that it writes. */
  finish(): void {
    for (const watch of this.#deferred.splice(0)) watch();
  }
}
