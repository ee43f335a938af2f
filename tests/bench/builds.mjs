// The single executable, as a build of landform that the benchmarks can measure.
import { cpSync } from "node:fs";
import path from "node:path";
import { buildExecutable } from "../../scripts/build-executable.ts";
import { executableNode } from "../../scripts/executable-node.ts";

/** The executable that `npm run release` would make of `dist`, in the empty directory `scratch`. */
export async function buildOwnExecutable(root, scratch) {
  const node = executableNode();
  if (node.problem !== undefined) throw new Error(node.problem);
  console.error(`Building the executable with Node.js ${node.version}`);
  const installation = path.join(scratch, "package");
  const filter = (file) => !/[\\/]dist[\\/](code-cache|release)$/.test(file);
  for (const name of ["package.json", "bin", "dist"])
    cpSync(path.join(root, name), path.join(installation, name), { recursive: true, filter });
  const built = path.join(scratch, "built");
  await buildExecutable({ installation, node, scratch, output: built });
  // Linux maps a file that was just written in one piece in larger parts, which would add 20 MiB to its measured memory.
  const installed = path.join(scratch, process.platform === "win32" ? "landform.exe" : "landform");
  cpSync(built, installed);
  return installed;
}
