import { homeDirectory, type ProcessEnvironment } from "@landform/system";

/** Replace a leading `~` and variables such as `$HOME`, as both tools do in the paths of their AWS arguments. */
export function expandPath(file: string, env: ProcessEnvironment): string {
  return file.replace(
    /^~(?=[/\\])|\$\{?(\w+)\}?/g,
    (_, variable?: string) => (variable === undefined ? homeDirectory(env) : env[variable]) ?? "",
  );
}
