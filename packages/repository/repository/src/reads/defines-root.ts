import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { isStacksFile } from "@landform/config";

/** Whether a file is part of what defines a root: a configuration file, a Stack's or Terragrunt's file, or a lock file. */
export function definesRoot(file: string): boolean {
  return (
    isConfigurationFile(file) ||
    isStacksFile(path.basename(file)) ||
    /(?:terragrunt|\.terraform\.lock)\.hcl(?:\.json)?$/.test(file)
  );
}
