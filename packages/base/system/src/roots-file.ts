import { existsSync } from "node:fs";
import path from "node:path";
import { ancestorsOf } from "./is-within.js";

/** A cheap test, so that commands without a roots file do not load the code for many roots. */
export function isBelowRootsFile(directory: string): boolean {
  return ancestorsOf(path.resolve(directory)).some((each) => existsSync(path.join(each, "landform.roots.hcl")));
}
