import path from "node:path";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { withSlashes } from "@landform/system";
import { disk, type FileReader } from "../file-reader.js";
import { type RootSettings, rootError } from "../root.js";
import { readDeployments } from "./deployments/read-deployments.js";
import { type DeclaredRoot, expandRoots } from "./expand-roots.js";
import { type FoundRoots, findRoots, pathsNamedByRootBlocks } from "./find-roots.js";
import { type Directory, listDirectories } from "./list-directories.js";
import { ModuleScanner } from "./module-scanner.js";
import { pathOf } from "./path-patterns.js";
import { type RootsFile, readRootsFile, rootsFileName } from "./roots-file.js";

/** A directory with the roots below it, as its optional roots file describes them. Names are paths from that directory. */
export class RootsDirectory {
  /** The absolute path of the directory. */
  readonly path: string;
  /** The directory's path as the caller gave it. */
  readonly spelled: string;
  readonly file: RootsFile;
  readonly scanner: ModuleScanner;
  /** The texts of the roots file, and of the deployment files that `expand` has read. */
  readonly sources: Map<string, Uint8Array>;

  /** `directory` may be relative, and is used as given in diagnostics. */
  constructor(directory: string, diags: DiagnosticSink, reader: FileReader | ModuleScanner = disk) {
    this.path = path.resolve(directory);
    this.spelled = directory;
    this.scanner = reader instanceof ModuleScanner ? reader : new ModuleScanner(reader);
    this.file = readRootsFile(directory, diags, this.scanner.files);
    this.sources = new Map(this.file.sources);
  }

  /** The directories that are not excluded. With `start`, only those at or below it, which are then named from there. */
  list(diags: DiagnosticSink, start = this.path): readonly Directory[] {
    const prefix = this.nameOf(start);
    return listDirectories(path.resolve(start), { exclude: this.file.exclude, prefix }, diags, this.scanner.files);
  }

  /** Find the roots among `directories`. One that has a nearer roots file gets an error in `doubts`. */
  search(directories: readonly Directory[], diags: DiagnosticSink): FoundRoots {
    const { paths, doubts } = findRoots(this.path, directories, this.file, this.scanner, diags);
    const nearer = nestedRootsFiles(directories).flatMap((nested) =>
      paths.filter((name) => contains(nested, name)).map((name) => [name, nearerRootsFileError(name, nested)] as const),
    );
    return { paths, doubts: new Map([...doubts, ...nearer]) };
  }

  /** The subdirectory with a roots file that has all of `paths`, if this directory has no roots file itself. */
  soleRootsFileBelow(directories: readonly Directory[], paths: readonly string[]): string | undefined {
    if (this.file.sources.size > 0 || paths.length === 0) return undefined;
    return nestedRootsFiles(directories).find((nested) => paths.every((name) => contains(nested, name)));
  }

  /** The `paths` that a `root` block names literally, without a pattern. */
  labelled(paths: readonly string[]): ReadonlySet<string> {
    return pathsNamedByRootBlocks(this.file, paths);
  }

  /** One root for each environment of these directories, and for each of `stages` that they allow. See `expandRoots`. */
  expand(paths: readonly string[], diags: DiagnosticSink, stages?: readonly string[]): readonly DeclaredRoot[] {
    return expandRoots(this.path, paths, this.file, diags, stages, (name) => {
      if (!this.scanner.scan(path.join(this.path, name)).isStack) return undefined;
      const stack = readDeployments(name, path.join(this.spelled, name), this.scanner, diags);
      for (const [file, text] of stack.sources) this.sources.set(file, text);
      return stack;
    });
  }

  /** The `reads` of the blocks that match a Terragrunt unit. A unit takes no other setting from the roots file. */
  readsOfUnit(name: string, diags: DiagnosticSink): RootSettings["reads"] {
    const blocks = this.file.blocks.flatMap((block) => {
      const reads = block.attributes.get("reads");
      return reads ? { ...block, attributes: new Map([["reads", reads]]), inputs: new Map() } : [];
    });
    if (blocks.length === 0) return undefined;
    return expandRoots(this.path, [name], { ...this.file, blocks }, diags)[0]?.settings.reads;
  }

  directoryOf(root: DeclaredRoot): string {
    return path.join(this.path, pathOf(root));
  }

  nameOf(directory: string): string {
    return withSlashes(path.relative(this.path, directory)) || ".";
  }
}

/** The subdirectories that have a roots file of their own, each before those below it. */
function nestedRootsFiles(directories: readonly Directory[]): readonly string[] {
  return directories.flatMap(({ name, entries }) => (name !== "." && entries.includes(rootsFileName) ? name : []));
}

function contains(directory: string, name: string): boolean {
  return name === directory || name.startsWith(`${directory}/`);
}

function nearerRootsFileError(name: string, nested: string): Diagnostic {
  const detail = `${name} belongs to ${nested}/${rootsFileName}, and one command follows one roots file. Run the command in ${nested}, or merge the files into one above all your roots.`;
  return rootError("Root has another roots file", detail);
}
