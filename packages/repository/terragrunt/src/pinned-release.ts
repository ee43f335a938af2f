import { existsSync } from "node:fs";
import path from "node:path";
import { limits } from "@landform/diagnostics";
import { managedTools, toolListFiles } from "@landform/dialect";
import { ancestorsOf, decodeText, readBounded } from "@landform/system";

export type Series = readonly [major: number, minor: number];

const versionFiles = [".terragrunt-version", ...toolListFiles];

/**
 * Whether the nearest version file at or above `directory`, within its repository, pins a Terragrunt before
 * `major.minor`. Undefined without a pin. `noteRead` gets the file that pins one.
 */
export function pinsReleaseBefore(
  directory: string,
  [major, minor]: readonly [number, number],
  noteRead?: (file: string) => void,
): boolean | undefined {
  const pin = findPin(directory);
  if (pin === undefined) return undefined;
  noteRead?.(pin.file);
  const series = majorMinorOf(pin.version);
  if (series === undefined || pin.version.startsWith(">")) return false;
  return series[0] === major ? series[1] < minor : series[0] < major;
}

/** The major and minor version of the Terragrunt release that the nearest version file pins. */
export function pinnedSeries(directory: string, noteRead?: (file: string) => void): Series | undefined {
  const pin = findPin(directory);
  if (pin !== undefined) noteRead?.(pin.file);
  return majorMinorOf(pin?.version ?? "");
}

/** Whether the nearest version file pins a Terragrunt with the compressor of Go 1.27. Undefined if it names no release. */
export function pinsNewerGzip(directory: string, noteRead: (file: string) => void): boolean | undefined {
  const pin = findPin(directory);
  const series = pin && majorMinorOf(pin.version);
  if (pin === undefined || series === undefined) return undefined;
  noteRead(pin.file);
  // 1.1.5 went back to the older bytes.
  return hasTofuFunctions(series) || /^v?1\.1\.4$/.test(pin.version);
}

/** Since 1.2, Terragrunt has the functions of OpenTofu 1.13. */
export function hasTofuFunctions(series: Series | undefined): boolean {
  if (series === undefined) return false;
  const [major, minor] = series;
  return major === 1 ? minor >= 2 : major > 1;
}

/** The number may stand in a pattern or a constraint, such as `latest:^0.58` or `~> 0.58.0`. */
function majorMinorOf(version: string): readonly [number, number] | undefined {
  const [, major, minor] = /(\d+)\\?\.(\d+)/.exec(version) ?? [];
  return major === undefined ? undefined : [Number(major), Number(minor)];
}

function findPin(directory: string): { readonly file: string; readonly version: string } | undefined {
  for (const ancestor of ancestorsOf(directory)) {
    for (const name of versionFiles) {
      const file = path.join(ancestor, name);
      const tool = managedTools(name, readTextOrEmpty(file)).find((each) => each.name === "terragrunt");
      if (tool !== undefined) return { file, version: tool.version };
    }
    if (existsSync(path.join(ancestor, ".git"))) break;
  }
  return undefined;
}

/** A file that cannot be read pins nothing. */
function readTextOrEmpty(file: string): string {
  if (!existsSync(file)) return "";
  try {
    return decodeText(readBounded(file, limits.sourceFileBytes));
  } catch {
    return "";
  }
}
