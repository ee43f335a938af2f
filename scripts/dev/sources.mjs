import { createHash } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { exampleInputs } from "../inline-examples.ts";
import { workspacePackages } from "../workspace.ts";

/** The workspace's packages, each with its source files and a stamp that changes whenever its bundle could. */
export function stampedPackages(root) {
  const shared = stampOf(sharedInputs(root));
  return workspacePackages(root).map(({ directory, manifest }) => {
    const sources = filesBelow(path.join(root, directory, "src"));
    const stamp = digestOf([shared, stampOf([...sources, path.join(root, directory, "package.json")])]);
    return { directory, manifest, sources, stamp };
  });
}

/** The files on which the bundle of every package depends. */
export function sharedInputs(root) {
  const manifests = ["package.json", "package-lock.json"].map((name) => path.join(root, name));
  return [...manifests, ...filesBelow(path.join(root, "scripts")), ...exampleInputs()];
}

/** The directory of the development build. Each state of the source has its own, so an older build never answers. */
export function installationOf(root, packages) {
  return path.join(root, "dist.dev", "builds", digestOf(packages.map(({ stamp }) => stamp)));
}

function filesBelow(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith(".test.ts"))
    .map((entry) => `${entry.parentPath}${path.sep}${entry.name}`);
}

function stampOf(files) {
  return digestOf(
    files.map((file) => {
      const { size, ctimeMs } = statSync(file);
      return `${file} ${size} ${ctimeMs}`;
    }),
  );
}

function digestOf(lines) {
  return createHash("sha256").update(lines.join("\n")).digest("hex").slice(0, 16);
}
