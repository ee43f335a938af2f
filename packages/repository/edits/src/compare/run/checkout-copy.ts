import {
  constants,
  copyFileSync,
  type Dirent,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { codeOf } from "@landform/diagnostics";
import { repositoryTop } from "@landform/repository";
import { ancestorsOf, guardDirectory, isWithin } from "@landform/system";
import { ScratchDirectory } from "../../files/scratch-directory.js";

/** Large directories that no plan writes to. A registry's name marks a cache or a mirror of providers. */
const linkedDirectory = /^(?:\.git|node_modules|\.venv|registry\.terraform\.io|registry\.opentofu\.org)$/;
/** What `init` has downloaded. It is added for one root at a time. */
const downloads = /[\\/](?:\.terragrunt-cache|\.terraform[\\/](?:instances[\\/][^\\/]+[\\/])?(?:modules|providers))$/;

/**
 * A private mirror of the file system, in which the checkout is a copy. Links would not do there: plans write archives,
 * Terraform resolves links in `path.module`, and programs such as `find` and `git` tell links from files.
 */
export class CheckoutCopy {
  /** Only the user can enter it. It also holds the plans. */
  readonly temporary = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-compare-")));
  readonly scratch = new ScratchDirectory(this.temporary);
  /** The real top of the repository. */
  readonly top: string;
  /** The links that lead nowhere, by the paths that they would have in the copy, which lacks them. */
  readonly danglingLinks = new Set<string>();
  readonly #guard = guardDirectory(this.temporary);
  readonly #mirrored = new Set<string>();
  readonly #copied = new Set<string>();

  constructor(directory: string) {
    this.top = repositoryTop(directory);
  }

  /** Copy a directory with all that is below it. It can be named by its real path, or by that in the mirror. */
  async include(directory: string): Promise<void> {
    const named = this.scratch.realPathOf(directory);
    if (!existsSync(named)) return;
    const real = realpathSync(named);
    const isCopied = ancestorsOf(real).some((each) => this.#copied.has(each));
    if (isCopied && existsSync(this.scratch.scratchPathOf(real))) return;
    if (!isCopied) await this.#mirror(path.dirname(real));
    this.#copy(real);
    this.#copied.add(real);
  }

  /** Whether writing to this path stays in the mirror, also if links are followed. */
  isPrivate(file: string): boolean {
    return this.scratch.has(realpathSync(ancestorsOf(path.resolve(file)).find((each) => existsSync(each)) ?? file));
  }

  readonly remove = (): void => rmSync(this.temporary, { recursive: true, force: true, maxRetries: 5 });

  /** Remove the copy, and end the process that would have done so after a crash. */
  async close(): Promise<void> {
    this.remove();
    await this.#guard.release();
  }

  /** Make a real directory and its parents exist in the mirror, with links to their entries. */
  async #mirror(directory: string): Promise<void> {
    for (const each of ancestorsOf(directory).toReversed()) {
      if (this.#mirrored.has(each)) continue;
      this.#mirrored.add(each);
      removeLink(this.scratch.scratchPathOf(each));
      await this.scratch.link([each]);
    }
  }

  #copy(directory: string): void {
    const { scratchPathOf } = this.scratch;
    removeLink(scratchPathOf(directory));
    const isNew = mkdirSync(scratchPathOf(directory), { recursive: true }) !== undefined;
    for (const entry of entriesOf(directory)) {
      const from = path.join(directory, entry.name);
      const to = scratchPathOf(from);
      if (!isNew) removeLink(to);
      if (from === this.temporary || this.#copied.has(from) || downloads.test(from)) continue;
      if (entry.isDirectory() && !linkedDirectory.test(entry.name)) this.#copy(from);
      else if (!isNew && existsSync(to)) continue;
      else if (entry.isFile()) copyWithTimes(from, to);
      else this.#copyEntry(entry, from, to);
    }
  }

  /** A link to a file outside the checkout becomes a file, so that nothing is written through it. */
  #copyEntry(entry: Dirent, from: string, to: string): void {
    if (!existsSync(from)) {
      if (entry.isSymbolicLink()) this.danglingLinks.add(to);
      return;
    }
    const found = statSync(from);
    const target = realpathSync(from);
    const staysInside = entry.isSymbolicLink() && isWithin(target, this.top) && isWithin(from, this.top);
    if (found.isDirectory())
      symlinkSync(staysInside ? path.relative(path.dirname(from), target) || "." : target, to, "junction");
    else if (staysInside && isRelativeLink(from)) symlinkSync(readlinkSync(from), to, "file");
    else if (found.isFile()) copyWithTimes(from, to);
  }
}

/** Empty if the directory is missing or unreadable. */
export function entriesOf(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Whether a link leads straight to its file by a relative path. Windows lets few users create such a link. */
function isRelativeLink(link: string): boolean {
  return path.sep === "/" && path.join(path.dirname(link), readlinkSync(link)) === realpathSync(link);
}

/** A build script may compare times. A file that we cannot read is linked, so that a plan fails only if it needs it. */
function copyWithTimes(from: string, to: string): void {
  try {
    const { atime, mtime, size } = statSync(from);
    if (isLargeData(from, size)) symlinkSync(from, to, "file");
    else {
      copyFileSync(from, to, constants.COPYFILE_FICLONE);
      utimesSync(to, atime, mtime);
    }
  } catch (error) {
    // A build may delete a file while we copy.
    if (codeOf(error) === "ENOENT") return;
    if (codeOf(error) !== "EACCES") throw error;
    symlinkSync(from, to, "file");
  }
}

/** Such a file could fill the temporary directory. A plan may write an archive, and Windows lets few users link a file. */
function isLargeData(file: string, size: number): boolean {
  return size > 256 * 2 ** 20 && !/\.(?:zip|jar|tgz|tar\.gz)$/.test(file) && path.sep === "/";
}

function removeLink(file: string): void {
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()) unlinkSync(file);
}
