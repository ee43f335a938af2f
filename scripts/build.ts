// Builds `dist`: the bundles that bin/landform runs, their code caches, and the library with its type declarations.
import { rename, rm } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { bundleCommandLine, bundleLibrary } from "./bundle.ts";
import { copyTools } from "./copy-tools.ts";
import { writeDeclarations } from "./declarations.ts";
import { writeThirdPartyLists } from "./third-party-licenses.ts";
import { warmCodeCache } from "./warm-code-cache.ts";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const dist = path.join(root, "dist");
/** Beside the bundle that may be in use, which it replaces when it is complete. */
const outdir = path.join(root, `dist.${process.pid}`);

try {
  // The compiler and the bundler each need about a gigabyte, and this process does not give the bundler's back.
  await writeDeclarations(root, outdir);
  const modules = [...(await bundleCommandLine(root, outdir)), ...(await bundleLibrary(root, outdir))];
  writeThirdPartyLists([...modules, ...(await copyTools(root, outdir))], outdir);
} catch (error) {
  // Other bundles may still be writing there.
  await rm(outdir, { recursive: true, force: true, maxRetries: 5 }).catch(() => {});
  throw error;
}

// Somebody may start the program meanwhile: it is without its bundle for a moment only.
const before = `${outdir}.before`;
await rename(dist, before).catch(() => {});
await rename(outdir, dist);
await rm(before, { recursive: true, force: true });

await warmCodeCache(root, process.execPath);
