import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import { type FileContent, filesBelow } from "@landform/repository/units";
import { isWithin, writeInPlace } from "@landform/system";
import {
  autoincludeHeader,
  autoincludeNames,
  type StackComponent,
  stackFileName,
  valuesFileName,
  valuesHeader,
  withCatalogSources,
} from "@landform/terragrunt";
import { decodeCopyManifest, encodeCopyManifest, stackManifestName } from "./copy-manifest.js";
import { hasSameFileContent, putFile } from "./working-copy.js";

/** Directories and files that earlier runs may have left in the source. They are not part of the template. */
const neverCopied = /^\.(?:git|terraform|terragrunt-(?:cache|stack|stack-manifest))$/;

/**
 * Copy the source of a `unit` or `stack` block to its path. It deletes only files that an earlier copy has written, so
 * local states are kept. Resolves to a map from each written file to its original, which is undefined for a generated
 * file. File system errors are thrown.
 */
export async function copyComponent(
  source: string,
  component: StackComponent,
): Promise<ReadonlyMap<string, string | undefined> | Diagnostic> {
  const { kind, directory } = component;
  const names = filesBelow(source, "", (name) => !neverCopied.test(path.posix.basename(name)), []);
  const files = new Map<string, FileContent>(
    names.map((name) => [path.join(directory, name), { from: path.join(source, name) }]),
  );
  const configName = kind === "unit" ? "terragrunt.hcl" : stackFileName;
  const text = names.includes(configName)
    ? withCatalogSources(readFileSync(path.join(source, configName)), component)
    : undefined;
  if (typeof text === "object") return text;
  if (text !== undefined) files.set(path.join(directory, configName), { text });
  const manifest = path.join(directory, stackManifestName);
  const earlier = [...filesInManifest(manifest)];
  for (const generated of [
    { name: valuesFileName, header: valuesHeader, text: component.values },
    { name: autoincludeNames[kind], header: autoincludeHeader, text: component.autoinclude },
  ]) {
    const file = path.join(directory, generated.name);
    if (generated.text !== undefined) files.set(file, { text: generated.text });
    // Terragrunt omits these two files from its manifest, so recognize an earlier one by its header.
    if (existsSync(file) && readFileSync(file, "utf8").startsWith(generated.header)) earlier.push(file);
  }
  for (const file of earlier.filter((each) => !files.has(each))) rmSync(file, { force: true });
  mkdirSync(directory, { recursive: true });
  await writeInPlace(manifest, encodeCopyManifest([...files.keys()]));
  for (const [file, content] of files) {
    if (hasSameFileContent(file, content)) continue;
    mkdirSync(path.dirname(file), { recursive: true });
    rmSync(file, { force: true });
    await putFile(file, content);
  }
  const originals = [...files].map(([file, content]) => [file, "from" in content ? content.from : undefined] as const);
  return new Map([...originals, [manifest, undefined]]);
}

/** The files that a manifest lists, including those in the manifests that Terragrunt writes into subdirectories. */
function filesInManifest(manifest: string): readonly string[] {
  if (!existsSync(manifest)) return [];
  const top = path.dirname(manifest);
  return decodeCopyManifest(readFileSync(manifest)).flatMap((entry) => {
    const file = path.resolve(entry.path);
    // The paths are absolute. If the checkout has been moved, they point outside the copy and must not be deleted.
    if (file === top || !isWithin(file, top)) return [];
    const inner = path.join(file, stackManifestName);
    return entry.isDirectory ? [...filesInManifest(inner), inner] : [file];
  });
}
