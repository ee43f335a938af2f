// Runs a built landform in this process, which saves starting Node for each of thousands of commands.
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { cloudProvider } from "../../tests/kit/repository/cloud.mjs";

const styles = ["bold", "underline", "red", "green", "yellow", "cyan", "gray"];
const plain = { enabled: false, ...Object.fromEntries(styles.map((name) => [name, (text) => text])) };

/** `installation` is the folder with `bin` and `dist`. The result runs one command line at a time. */
export async function loadLandform(installation, cloudDirectory) {
  const require = createRequire(path.join(installation, "bin", "landform"));
  const { createBundleLoader, wrapper } = require("./launcher.js");
  const { readBriefly } = require("./code-cache.js");
  const dist = path.join(installation, "dist");
  const read = (name) => readBriefly(path.join(dist, name), wrapper.start, wrapper.end);
  const { main } = createBundleLoader({ dist, read }).load("main.cjs");
  const sdk = await import(pathToFileURL(path.join(dist, "lib", "provider-sdk.js")).href);
  const { name, version, open } = cloudProvider(sdk, () => cloudDirectory);
  const providers = [{ type: name, version, create: async () => open() }];

  return async (args, directory, env) => {
    const result = { stdout: "", stderr: "" };
    const terminal = {
      style: plain,
      width: 200,
      interactive: false,
      out: (text) => (result.stdout += text),
      err: (text) => (result.stderr += text),
      readLine: async () => undefined,
      readAll: async () => new Uint8Array(),
    };
    const start = process.cwd();
    process.chdir(directory);
    try {
      const code = await main(["node", "landform", ...args], env, { providers, openTerminal: () => terminal });
      return { code, ...result };
    } finally {
      process.chdir(start);
    }
  };
}
