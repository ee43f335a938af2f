import { homedir } from "node:os";
import path from "node:path";

/** Where the scripts keep something that is slow to fetch or to build. It is safe to delete. */
export function cacheDirectory(name: string): string {
  return path.join(process.env.XDG_CACHE_HOME || path.join(homedir(), ".cache"), "landform-build", name);
}
