import { existsSync } from "node:fs";
import path from "node:path";
import { releaseVersion } from "../../scripts/workspace.ts";
import { repository } from "../manual/repository.js";

/** A file that `npm run release` has written, as `.ci/run --release` does. A build replaces all of `dist`, so it is from this build. */
export function releaseFile(name: string): string | undefined {
  const file = path.join(repository, "dist", "release", name);
  return existsSync(file) ? file : undefined;
}

/** The name of a release's archive or extension for this system. */
export function systemFileName(extension: "zip" | "vsix"): string {
  return `landform_${releaseVersion(repository)}_${process.platform}_${process.arch.replace("x64", "amd64")}.${extension}`;
}
