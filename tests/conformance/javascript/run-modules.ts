// Runs the handler of a directory of modules: in Node, as a program, and from its archive.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { LandformError, open } from "landform";
import { onTestFinished } from "vitest";
import { unzip } from "../../support/unzip.js";

export const tsc = path.resolve(import.meta.dirname, "../../../node_modules/typescript/bin/tsc");

/** Run tsc on a project that has `noCheck`. It then needs none of the large libraries of types. */
export function compile(directory: string): void {
  spawnSync(process.execPath, [tsc, "--lib", "es5"], { cwd: directory });
}

export function folderWith(files: Record<string, string>): string {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-graph-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  return directory;
}

/** What the file's handler returns in plain Node, or how it fails. */
export function inNode(directory: string, file: string) {
  const code = `import { handler } from "./${file}"; console.log(await handler());`;
  const options = { cwd: directory, encoding: "utf8", timeout: 60_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", code], options);
  return status === 0 ? { value: stdout.trim() } : { failure: /^\w*Error.*/m.exec(stderr)?.[0] ?? stderr };
}

/** What the handlers of independent files return, from one start of Node. A file that fails gives its error. */
export function allInNode(directory: string, files: readonly string[]) {
  const code = `const results = [];
    for (const file of ${JSON.stringify(files)})
      results.push(await import("./" + file).then(({ handler }) => handler()).then((value) => ({ value }), (error) => ({ failure: String(error) })));
    console.log(JSON.stringify(results));`;
  const options = { cwd: directory, encoding: "utf8", timeout: 60_000 } as const;
  return JSON.parse(execFileSync(process.execPath, ["--input-type=module", "-e", code], options));
}

/** The value of `expression`, and the first error or warning. */
export async function inLandform(directory: string, imports: string, expression: string) {
  const program = `import { bundle, output } from "landform/config"; ${imports}\noutput("o", ${expression});`;
  try {
    const project = await open({ directory, files: { "main.tf.ts": program }, init: false });
    const { outputs, warnings } = await project.apply().finally(() => project.close());
    return { value: outputs.o, report: warnings[0]?.detail };
  } catch (error) {
    if (!(error instanceof LandformError)) throw error;
    return { report: error.message };
  }
}

export const ways = {
  program: (directory: string, entry = "main.mjs") =>
    inLandform(directory, `import { handler } from "./${entry}";`, "await handler()"),
  async bundle(directory: string, entry = "main.mjs") {
    const { value, report } = await inLandform(directory, "", `(await bundle("${entry}")).path`);
    if (value === undefined) return { report };
    const unzipped = folderWith({});
    const files = await unzip(path.resolve(directory, value), unzipped);
    return { ...inNode(unzipped, files.includes("index.mjs") ? "index.mjs" : "index.js"), report };
  },
};
