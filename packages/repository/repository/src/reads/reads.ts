import path from "node:path";
import { hole, type ModuleValues, readsOfModule, withHoles } from "@landform/analysis";
import { withSlashes } from "@landform/system";
import { textOfFile } from "../file-reader.js";

/** What the plan of one root can read. Paths are absolute, and may lead through links. */
export class Reads {
  /** The directories of the root's modules. Each includes all files below it, except those of other modules. */
  readonly modules = new Set<string>();
  /** The files and directories that the root reads. A path may contain placeholders for unknown parts. */
  readonly paths = new Set<string>();
  /**
   * Texts that may or may not be paths, such as the arguments of resources. They count only if they lead into the
   * repository.
   */
  readonly mentions = new Set<string>();
  /**
   * Why the root could read any non-configuration file, worded to follow "because". Undefined if its reads are known.
   */
  doubt: string | undefined;
  /** Whether some of the root's modules are unknown, so that `doubt` applies to configuration files too. */
  isIncomplete = false;
  /** Whether the root calls modules that are not installed. The files that those modules read are not known. */
  lacksModules = false;

  /** Record that some of the root's modules are unknown. */
  markIncomplete(reason: string): void {
    this.doubt = reason;
    this.isIncomplete = true;
  }

  /** Add what the expressions of a root module, and of the modules that it calls, can read. */
  addModule(values: ModuleValues, directories: readonly string[]): void {
    const template = (file: string): string => directories.map((each) => textOfFile(path.resolve(each, file))).join("");
    const found = readsOfModule(values, template);
    for (const text of found.paths) this.addPath(text, directories);
    for (const text of found.mentions) this.addMention(text, directories);
    this.doubt ??= found.doubt;
  }

  /** Add the argument of a function that reads a file. `directories` are where a relative path starts. */
  addPath(text: string, directories: readonly string[]): void {
    for (const file of possiblePaths(text, directories)) this.paths.add(file);
  }

  /** Add a text that a provider or a program receives. It may be a path, or a command with paths in it. */
  addMention(text: string, directories: readonly string[]): void {
    const words = /[\s"'=;,]/.test(text)
      ? text.split(/[\s"'=;,()]+/).filter((word) => /^\.{0,2}\/./.test(withSlashes(word)))
      : [];
    for (const word of text.length < longestPath && !text.includes("\n") ? [text, ...words] : words) {
      const named = withHoles(word.replace(/^(?:\w+::)?fileb?:\/\//, ""));
      if (named !== "" && !named.startsWith(hole))
        for (const file of possiblePaths(named, directories)) this.mentions.add(file);
    }
  }
}

const longestPath = 1024;

/**
 * The absolute paths that a text can mean. Both orders of resolving `..` and symbolic links count, because functions
 * and providers differ.
 */
function possiblePaths(text: string, directories: readonly string[]): readonly string[] {
  const whole = path.isAbsolute(text) ? [text] : directories.map((directory) => `${directory}${path.sep}${text}`);
  return whole.flatMap((file) => (file.includes("..") ? [path.resolve(file), file] : path.resolve(file)));
}
