// Runs the steps of the Dockerfile's first stage without Docker, on the files that .dockerignore lets in, and then the
// quickstart with the executable that the images get. An argument names a new directory to work in, which is kept.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import dockerignore from "@balena/dockerignore";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const read = (name) => readFileSync(path.join(root, name), "utf8");
const dockerfile = read("Dockerfile").replaceAll("\\\n", "");
const [, firstStage] = dockerfile.split(/^FROM /m);
const argumentsIn = (text, pattern) => Array.from(text.matchAll(pattern), ([, argument]) => argument);

const kept = process.argv[2];
const context = kept === undefined ? mkdtempSync(path.join(tmpdir(), "landform-image-")) : path.resolve(kept);
try {
  for (const file of contextFiles()) cpSync(path.join(root, file), path.join(context, file));
  for (const step of argumentsIn(firstStage, /^RUN (.+)/gm))
    execFileSync("sh", ["-c", step], { cwd: context, stdio: "inherit" });

  const [workdir] = argumentsIn(firstStage, /^WORKDIR (.+)/gm);
  const copied = argumentsIn(dockerfile, /^COPY --from=build (\S+)/gm);
  const results = copied.map((file) => path.join(context, path.relative(workdir, file)));
  const missing = results.find((file) => !existsSync(file));
  if (missing !== undefined) throw new Error(`The images copy ${missing}, which the build has not written.`);
  const executable = results.find((file) => path.basename(file) === "landform");
  execFileSync(process.execPath, [path.join(root, "scripts", "quickstart.mjs"), executable], { stdio: "inherit" });
} finally {
  if (kept === undefined) rmSync(context, { recursive: true, force: true });
}

/** What Docker would get from a new clone that has the changes of this one. */
function contextFiles() {
  const argv = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", argv, { cwd: root, encoding: "utf8", maxBuffer: Infinity }).split("\0");
  const present = files.filter((file) => file !== "" && existsSync(path.join(root, file)));
  return dockerignore({ ignorecase: false }).add(read(".dockerignore")).filter(present);
}
