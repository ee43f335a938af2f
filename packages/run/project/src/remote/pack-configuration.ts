import { createReadStream, type Stats } from "node:fs";
import { lstat, readdir, readFile, readlink, realpath, stat } from "node:fs/promises";
import path from "node:path";
import { buffer, text } from "node:stream/consumers";
import { createGzip } from "node:zlib";
import { codeOf, fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import { decodeTextFile } from "@landform/system";
import type { Pack } from "tar-stream";
import { isKeptBuildsName } from "../plan/kept-builds.js";
import { isCopyName } from "../state/copies/copy-names.js";
import { exclusionOf, type IgnoreRule, isIncludedAgain, parseIgnoreRules } from "./ignore-rules.js";

interface Entry {
  /** The path in the archive. */
  readonly name: string;
  readonly file: string;
  readonly info: Stats;
  readonly linkTarget?: string;
}

/**
 * The directory to upload for the root module in `directory`. If the module is at the workspace's working directory in
 * a larger tree, that whole tree is needed, because of the local modules in it.
 */
export function uploadRoot(directory: string, workingDirectory: string): string {
  const steps = path.posix
    .normalize(workingDirectory)
    .split("/")
    .filter((step) => step !== "" && step !== ".");
  const root = path.resolve(directory, ...steps.map(() => ".."));
  return path.join(root, ...steps) === path.resolve(directory) ? root : path.resolve(directory);
}

/**
 * A gzipped tar file of `directory`, without what `.terraformignore` excludes. A link to something inside it stays a link,
 * and any other is replaced by its target. It is an error if the file named `needed` is left out, unless its `content` is given.
 */
export async function packConfiguration(
  directory: string,
  signal: AbortSignal,
  needed?: string,
  content?: Buffer,
): Promise<WithDiagnostics<Uint8Array | undefined>> {
  const { default: tar } = await import("tar-stream");
  const archive = tar.pack();
  const packed = buffer(archive.pipe(createGzip()));
  let isComplete = needed === undefined || content !== undefined;
  try {
    const root = await realpath(directory);
    for await (const { name, file, info, linkTarget } of entriesIn({ root, rules: await readRules(root) }, "", [
      root,
    ])) {
      if (signal.aborted) return failed("The command was interrupted.");
      isComplete ||= name === needed;
      if (name === needed && content !== undefined) continue;
      const header = { name, mode: info.mode & 0o777, mtime: info.mtime };
      if (linkTarget !== undefined) archive.entry({ ...header, type: "symlink", linkname: linkTarget });
      else if (info.isDirectory()) archive.entry({ ...header, type: "directory" });
      else await addFile(archive, header, await readFile(file));
    }
    if (needed !== undefined && content !== undefined) await addFile(archive, { name: needed, mode: 0o644 }, content);
  } catch (error) {
    if (error instanceof SyntaxError) return failed(`.terraformignore has an invalid pattern: ${error.message}.`);
    if (codeOf(error) === "") throw error;
    const file = error instanceof Error && "path" in error ? String(error.path) : directory;
    return failed(`${file} could not be read: ${fileProblem(error)}. Correct that, or list it in .terraformignore.`);
  } finally {
    archive.finalize();
  }
  if (!isComplete)
    return failed(`The run needs ${needed}, but .terraformignore excludes it. Add the line "!${needed}" there.`);
  return { value: await packed, diagnostics: [] };
}

/** Waits until the content is compressed, so that only one file is in memory at a time. */
function addFile(archive: Pack, header: Parameters<Pack["entry"]>[0], content: Buffer): Promise<void> {
  return new Promise((resolve, reject) =>
    archive.entry(header, content, (error) => (error ? reject(error) : resolve())),
  );
}

async function readRules(root: string): Promise<readonly IgnoreRule[]> {
  try {
    return parseIgnoreRules(decodeTextFile(await readFile(path.join(root, ".terraformignore")), ".terraformignore"));
  } catch (error) {
    if (codeOf(error) !== "ENOENT") throw error;
    return parseIgnoreRules("");
  }
}

interface Tree {
  readonly root: string;
  readonly rules: readonly IgnoreRule[];
}

/** `directories`: the real paths of the directory to list and of those that led to it, innermost first. */
async function* entriesIn(
  tree: Tree,
  prefix: string,
  directories: readonly [string, ...string[]],
): AsyncGenerator<Entry> {
  const [directory] = directories;
  for (const base of (await readdir(directory)).sort()) {
    // A local state can have any name. No exception includes its copies, or the kept builds of environments.
    if (isCopyName(base) || isKeptBuildsName(base)) continue;
    const name = prefix + base;
    const file = path.join(directory, base);
    const isExcluded = exclusionOf(name, tree.rules) !== "none";
    const own = await lstat(file);
    if (isExcluded && !own.isDirectory()) continue;
    const entry = own.isSymbolicLink()
      ? await resolveLink(tree.root, { name, file, info: own })
      : { name, file, info: own };
    if (entry.info.isFile() && (await isJournal(entry.file)) && !isIncludedAgain(name, tree.rules)) continue;
    if (entry.linkTarget !== undefined || entry.info.isFile()) yield entry;
    if (!entry.info.isDirectory()) continue;
    const exclusion = exclusionOf(`${name}/`, tree.rules);
    if (exclusion === "all" && !isExcluded) continue;
    if (directories.includes(entry.file))
      throw Object.assign(new Error("links form a cycle"), { code: "ELOOP", path: file });
    if (exclusion === "none" && !isExcluded) yield { ...entry, name: `${name}/` };
    yield* entriesIn(tree, `${name}/`, [entry.file, ...directories]);
  }
}

const journalName = /\.(journal|jsonl)(\.[0-9a-f]{8}\.pending)?$/;
const journalStart = '{"kind":"start","lineage":';

/** A local state and the data directory can have any name, so a journal is known by its first record, which is never encrypted. */
async function isJournal(file: string): Promise<boolean> {
  return (
    journalName.test(file) && (await text(createReadStream(file, { end: journalStart.length - 1 }))) === journalStart
  );
}

async function resolveLink(root: string, link: Entry): Promise<Entry> {
  const target = path.resolve(path.dirname(link.file), await readlink(link.file));
  const steps = path.relative(root, target).split(path.sep);
  if (steps[0] === ".." || path.isAbsolute(steps.join(path.sep)))
    return { name: link.name, info: await stat(link.file), file: await realpath(link.file) };
  return {
    ...link,
    linkTarget: path.posix.relative(`/${path.posix.dirname(link.name)}`, `/${steps.join("/")}`) || ".",
  };
}

function failed(detail: string): WithDiagnostics<undefined> {
  return {
    value: undefined,
    diagnostics: [{ severity: "error", summary: "Failed to upload configuration files", detail }],
  };
}
