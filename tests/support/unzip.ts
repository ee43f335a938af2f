import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import yauzl from "yauzl";

/** Extract an archive with its modes, and list its files. */
export async function unzip(archive: string, directory: string): Promise<readonly string[]> {
  const zip = await promisify<string, yauzl.Options, yauzl.ZipFile>(yauzl.open)(archive, { autoClose: false });
  const entries: yauzl.Entry[] = [];
  await new Promise((resolve, reject) => {
    zip
      .on("entry", (entry) => entries.push(entry))
      .on("end", resolve)
      .on("error", reject);
  });
  for (const entry of entries) {
    const file = path.join(directory, entry.fileName);
    if (entry.fileName.endsWith("/")) {
      mkdirSync(file, { recursive: true });
      continue;
    }
    const content = await buffer(
      await promisify<yauzl.Entry, NodeJS.ReadableStream>(zip.openReadStream.bind(zip))(entry),
    );
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content, { mode: (entry.externalFileAttributes >>> 16) & 0o777 });
  }
  zip.close();
  return entries.map(({ fileName }) => fileName);
}
