import { execFileSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const root = path.join(path.dirname(fileURLToPath(import.meta.url)), "..");

/** End-to-end tests run the bundle, so it is rebuilt before they start if a source is newer. */
export default function setup(): void {
  const built = statSync(path.join(root, "dist", "main.cjs"), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (!inputs().some((file) => statSync(file).mtimeMs > built)) return;
  execFileSync(process.execPath, [path.join(root, "scripts", "build.mjs")], { stdio: ["ignore", "ignore", "inherit"] });
}

function inputs(): string[] {
  const sources = ["packages", "providers"].flatMap((group) =>
    readdirSync(path.join(root, group)).map((name) => path.join(root, group, name, "src")),
  );
  return [...sources, path.join(root, "scripts")]
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && !entry.name.endsWith(".test.ts"))
    .map((entry) => path.join(entry.parentPath, entry.name))
    .concat(path.join(root, "package-lock.json"));
}
