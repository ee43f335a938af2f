// Code that runs in a browser is TypeScript in a folder named `browser`, which tsconfig.browser.json checks. Other code
// gets it as text by calling `inlineBrowserScript("./browser/main.ts")`, and every kind of build replaces that call.
import path from "node:path";
import type { Plugin } from "rolldown";

const call = /\binlineBrowserScript\("([^"]+)"\)/g;

/** A plugin for Rolldown and Vite. */
export const browserScripts: Plugin = {
  name: "browser-scripts",
  transform: {
    filter: { id: /[/\\]packages[/\\].+\.ts$/, code: "inlineBrowserScript(" },
    handler: async (code, file) => ({ code: await inlineBrowserScripts(code, path.dirname(file)), map: null }),
  },
};

export function hasBrowserScript(code: string): boolean {
  return code.search(call) !== -1;
}

/** Replace each call in `code` by a string on one line. The entries' paths are relative to `directory`. */
export async function inlineBrowserScripts(code: string, directory: string): Promise<string> {
  const scripts = new Map<string, string>();
  for (const [, entry = ""] of code.matchAll(call)) scripts.set(entry, await bundle(path.join(directory, entry)));
  return code.replace(call, (_, entry) => JSON.stringify(scripts.get(entry)));
}

async function bundle(entry: string): Promise<string> {
  // Most builds of `npm run dev` have no script, and need not wait for Rolldown to load.
  const { build } = await import("rolldown");
  const { output } = await build({
    input: entry,
    platform: "browser",
    // Browsers do not follow our Node. tsconfig.browser.json has the same version.
    transform: { target: "es2023" },
    write: false,
    experimental: { attachDebugInfo: "none" },
    output: { format: "esm", comments: false },
  });
  const [{ code }] = output;
  if (/<\/script|<!--/i.test(code)) throw new Error(`${entry} has text that would break a <script> element`);
  return code;
}
