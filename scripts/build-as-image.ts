// Builds `dist` by the steps of the Dockerfile's first stage, without Docker, from the files that .dockerignore lets in.
// Then it runs the quickstart with the executable that the images get. So one build checks the images and serves the tests.
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Ignore } from "@balena/dockerignore";
import { workspacePackages } from "./workspace.ts";

// The package's declarations describe a default export that it does not have.
const dockerignore: (options: { ignorecase: boolean }) => Ignore = createRequire(import.meta.url)(
  "@balena/dockerignore",
);

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const read = (name: string): string => readFileSync(path.join(root, name), "utf8");
const dockerfile = read("Dockerfile").replaceAll("\\\n", "");
const [, firstStage = ""] = dockerfile.split(/^FROM /m);
const argumentsIn = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([, argument = ""]) => argument);

const context = mkdtempSync(path.join(tmpdir(), "landform-image-"));
try {
  for (const file of contextFiles()) cpSync(path.join(root, file), path.join(context, file));
  copyDependencies();
  // With the dependencies in place, all that is left of `npm ci` is the script that it ends with.
  for (const step of argumentsIn(firstStage, /^RUN (.+)/gm))
    execFileSync("sh", ["-c", step.replace("npm ci", "npm run prepare")], { cwd: context, stdio: "inherit" });

  const [workdir = "/"] = argumentsIn(firstStage, /^WORKDIR (.+)/gm);
  const copied = argumentsIn(dockerfile, /^COPY --from=build (\S+)/gm);
  const results = copied.map((file) => path.join(context, path.relative(workdir, file)));
  const missing = results.find((file) => !existsSync(file));
  if (missing !== undefined) throw new Error(`The images copy ${missing}, which the build has not written.`);
  const executable = results.find((file) => path.basename(file) === "landform");
  if (executable === undefined) throw new Error("The images copy no executable.");
  execFileSync(process.execPath, [path.join(root, "scripts", "quickstart.ts"), executable], { stdio: "inherit" });

  rmSync(path.join(root, "dist"), { recursive: true, force: true });
  execFileSync("mv", [path.join(context, "dist"), root]);
} finally {
  rmSync(context, { recursive: true, force: true });
}

/** npm's links to the workspace's packages are relative, so their copies lead to the packages in the context. */
function copyDependencies(): void {
  const folders = [".", ...workspacePackages(root).map(({ directory }) => directory)];
  for (const modules of folders.map((folder) => path.join(folder, "node_modules"))) {
    if (!existsSync(path.join(root, modules))) continue;
    const paths = [`${path.join(root, modules)}/.`, path.join(context, modules)];
    // The build only reads them, so hard links will do where the file system allows them.
    if (spawnSync("cp", ["-al", ...paths], { stdio: "ignore" }).status !== 0) execFileSync("cp", ["-a", ...paths]);
  }
}

/** What Docker would get from a new clone that has the changes of this one. */
function contextFiles(): string[] {
  const argv = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", argv, { cwd: root, encoding: "utf8", maxBuffer: Infinity }).split("\0");
  const present = files.filter((file) => file !== "" && existsSync(path.join(root, file)));
  return dockerignore({ ignorecase: false }).add(read(".dockerignore")).filter(present);
}
