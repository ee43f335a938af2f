import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "rolldown";
import { removeDirectory, temporaryDirectory } from "./directories.mjs";

/** Let a script import a file that is TypeScript, or that imports the packages' sources. `name` starts at the repository. */
export async function importSource(name, plugins = []) {
  const directory = temporaryDirectory();
  const file = path.join(directory, "source.mjs");
  await build({
    input: fileURLToPath(new URL(`../../${name}`, import.meta.url)),
    platform: "node",
    plugins,
    checks: { eval: false },
    resolve: { conditionNames: ["landform-source", "node", "default"] },
    output: { file, format: "esm", codeSplitting: false },
  });
  return import(pathToFileURL(file).href).finally(() => removeDirectory(directory));
}
