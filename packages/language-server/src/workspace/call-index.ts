import { posix } from "node:path";
import { isHclConfiguration } from "@landform/analysis";
import { nodeConfigFiles } from "@landform/config";
import { addToGroup } from "@landform/diagnostics";
import { decodeText } from "@landform/system";
import type { EditorFiles } from "./editor-files.js";
import { filesBelow } from "./files-below.js";

/** The directories that a file seems to call. */
type FileCalls = { readonly stamp: string; readonly called: readonly string[] };
type Calls = ReadonlyMap<string, FileCalls>;

const localSource = /\bsource"?\s*[=:]\s*"(\.\.?\/[^"\n]*)"/g;

/**
 * Finds the directories that may call a module. It searches the text of files, because parsing a whole repository would
 * take too long. A match may be in a comment, so only loading a directory shows what it calls.
 */
export class CallIndex {
  readonly #files: EditorFiles;
  #last: Calls = new Map();
  #scan: Promise<Calls> | undefined;
  #usableUntil = 0;

  constructor(files: EditorFiles) {
    this.#files = files;
  }

  /** Look at the disk again before the next answer. Without a reported change, that takes at most a tenth of the time. */
  expire(isReported: boolean): void {
    if (isReported || performance.now() > this.#usableUntil) this.#scan = undefined;
  }

  /** Returns a function that lists the possible callers of a directory. Direct ones come before theirs. */
  async search(folders: readonly string[]): Promise<(directory: string) => readonly string[]> {
    this.#scan ??= this.#readFolders(folders);
    const stored = await this.#scan;
    const callers = new Map<string, string[]>();
    const add = (file: string, called: readonly string[]): void => {
      for (const each of called) addToGroup(callers, each, posix.dirname(file));
    };
    for (const [file, { called }] of stored) if (!this.#files.open.has(file)) add(file, called);
    for (const [file, { bytes }] of this.#files.open) if (isHclConfiguration(file)) add(file, calledBy(file, bytes));
    return (directory) => {
      const found = new Set([directory]);
      for (const called of found) for (const caller of callers.get(called)?.sort() ?? []) found.add(caller);
      return [...found].slice(1);
    };
  }

  async #readFolders(folders: readonly string[]): Promise<Calls> {
    const start = performance.now();
    this.#usableUntil = Number.POSITIVE_INFINITY;
    const calls = new Map<string, FileCalls>();
    for await (const path of filesBelow(folders)) {
      if (!isHclConfiguration(path)) continue;
      const stamp = this.#files.diskStamp(path);
      const known = this.#last.get(path);
      const called = known?.stamp === stamp ? known.called : calledBy(path, await nodeConfigFiles.read(path));
      calls.set(path, { stamp, called });
    }
    this.#last = calls;
    this.#usableUntil = start + 10 * (performance.now() - start);
    return calls;
  }
}

function calledBy(file: string, bytes: Uint8Array = new Uint8Array()): readonly string[] {
  return Array.from(decodeText(bytes).matchAll(localSource), ([, source = ""]) =>
    posix.join(file, "..", source).replace(/(?<=.)\/$/, ""),
  );
}
