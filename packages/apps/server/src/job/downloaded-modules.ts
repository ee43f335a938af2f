import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { FileIndex } from "@landform/ci";
import { readModuleManifest } from "@landform/installer";

const modulesDirectory = ".terraform/modules";

/** Whether a module that was downloaded for the root in `directory` may read files outside of that directory. */
export async function downloadsMayLeave(directory: string): Promise<boolean> {
  const manifest = await readModuleManifest(path.join(directory, modulesDirectory, "modules.json"), directory);
  if (manifest.diagnostics.length > 0) return true;
  const downloaded = [...manifest.value.values()]
    .filter(({ source }) => source !== "" && !/^\.\.?(?:\/|$)/.test(source))
    .map((module) => path.relative(directory, module.directory));
  if (downloaded.length === 0) return false;
  const index = new FileIndex();
  await addDirectory(index, directory, modulesDirectory);
  return downloaded.some((module) => {
    const { modules, isComplete, mayReadOutside } = index.estimateReadsOf(module);
    return mayReadOutside || !isComplete || modules.some((each) => !each.startsWith(`${modulesDirectory}/`));
  });
}

async function addDirectory(index: FileIndex, top: string, directory: string): Promise<void> {
  for (const entry of await readdir(path.join(top, directory), { withFileTypes: true })) {
    const name = `${directory}/${entry.name}`;
    if (entry.isFile()) index.addFile(name, await readFile(path.join(top, name)));
    else if (!entry.isDirectory()) index.addLink(name);
    else if (entry.name !== ".git") await addDirectory(index, top, name);
  }
}
