import { lstatSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { createGzip } from "node:zlib";
import tar from "tar-stream";
import { staysInside } from "./read-archive.js";

/** A gzipped tar archive that `unpackArchive` accepts. It lacks sockets, devices and links that point outside. */
export async function packDirectory(directory: string, isExcluded: (name: string) => boolean): Promise<Buffer> {
  const pack = tar.pack();
  const packed = buffer(pack.pipe(createGzip({ level: 1 })));
  const add = (header: tar.Headers, content: Buffer = Buffer.alloc(0)): Promise<unknown> =>
    new Promise((resolve) => pack.entry(header, content, resolve));
  const addBelow = async (parent: string): Promise<void> => {
    for (const name of readdirSync(path.join(directory, parent)).map((each) => path.posix.join(parent, each))) {
      if (isExcluded(name)) continue;
      const file = path.join(directory, name);
      const stats = lstatSync(file);
      if (stats.isFile()) await add({ name, mode: stats.mode }, readFileSync(file));
      if (stats.isDirectory()) await add({ name, type: "directory" }).then(() => addBelow(name));
      const linkname = stats.isSymbolicLink() ? readlinkSync(file) : undefined;
      if (linkname !== undefined && staysInside(name, linkname)) await add({ name, type: "symlink", linkname });
    }
  };
  await addBelow("");
  pack.finalize();
  return packed;
}
