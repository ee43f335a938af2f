import { isConfigurationFile } from "@landform/analysis";

/** Whether a file is part of what defines a root: a configuration file, a Terragrunt file or a lock file. */
export function definesRoot(file: string): boolean {
  return isConfigurationFile(file) || /(?:terragrunt|\.terraform\.lock)\.hcl(?:\.json)?$/.test(file);
}
