import { readdir } from "node:fs/promises";
import { posix } from "node:path";

/** A folder such as the home directory is not searched to its end. */
const mostDirectories = 20_000;

/** The files on disk, nearer ones first. Hidden directories, which hold installed modules, are left out. */
export async function* filesBelow(tops: Iterable<string>): AsyncGenerator<string> {
  const directories = new Set(tops);
  for (const directory of directories) {
    for (const entry of await readdir(directory, { withFileTypes: true }).catch(() => [])) {
      if (entry.name.startsWith(".") || entry.name === "node_modules") continue;
      const path = posix.join(directory, entry.name);
      if (!entry.isDirectory()) yield path;
      else if (directories.size < mostDirectories) directories.add(path);
    }
  }
}
