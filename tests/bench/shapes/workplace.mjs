import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { measure } from "../fresh-job/measure.mjs";
import { mibOf } from "../processes.mjs";

/** One tool on a new machine: an empty home directory, and providers from `mirror`. */
export function createWorkplace(tool, mirror) {
  const home = temporaryDirectory({
    "cli.tfrc": `provider_installation {\n  filesystem_mirror {\n    path = ${JSON.stringify(mirror)}\n  }\n}\n`,
  });
  const cwd = path.join(home, "work");
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    TF_CLI_CONFIG_FILE: path.join(home, "cli.tfrc"),
    LANDFORM_DIALECT: "terraform",
    CHECKPOINT_DISABLE: "1",
    AWS_EC2_METADATA_DISABLED: "true",
  };
  return {
    home,
    env,
    write: (files) => writeFiles(cwd, files),
    read: (name) => readFileSync(path.join(cwd, name), "utf8"),
    remove: () => removeDirectory(home),

    /** Commits `files` to a repository in the directory `library`, and returns its address as a module source. */
    publish(files) {
      const library = path.join(cwd, "library");
      writeFiles(library, files);
      const identity = ["-c", "user.name=bench", "-c", "user.email=bench@example.test"];
      for (const line of ["init -q", "add -A", "commit -qm start"])
        execFileSync("git", [...identity, ...line.split(" ")], { cwd: library, env });
      return `git::file://${library}`;
    },

    /** `privateMib` leaves out the pages of program files, which all processes of one provider share. */
    async run(line) {
      const peak = { privateMib: 0, providers: 0 };
      const onSample = (statuses) => {
        peak.privateMib = Math.max(peak.privateMib, mibOf(statuses, "RssAnon"));
        peak.providers = Math.max(peak.providers, statuses.filter(isLiveProvider).length);
      };
      const result = await measure(tool, line.split(" "), { cwd, env, onSample });
      if (result.code !== 0) throw new Error(`${tool} ${line} failed:\n${result.output.slice(-2000)}`);
      return { ...result, ...peak };
    },
  };
}

/** Linux cuts a name after 15 characters, and gives no memory for a process that has exited. */
function isLiveProvider(status) {
  return status.startsWith("Name:\tterraform-provi") && status.includes("RssAnon:");
}
