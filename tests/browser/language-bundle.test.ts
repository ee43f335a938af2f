import path from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build, defaultClientConditions } from "vite";
import { describe, expect, it } from "vitest";
import { haveBrowser, useBrowser } from "../support/browser.js";
import { evaluateSample } from "./evaluate-sample.js";

const folder = path.dirname(fileURLToPath(import.meta.url));

/** What a page loads that imports from `entry`, minified. */
async function bundle(entry: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: "silent",
    root: folder,
    resolve: { conditions: ["landform-source", ...defaultClientConditions] },
    build: { write: false, minify: true, lib: { entry, formats: ["iife"], name: "landform" } },
  });
  const [output] = Array.isArray(built) ? built : [];
  return output?.output[0].code ?? "";
}

function compressedKb(script: string): number {
  return gzipSync(script, { level: 9 }).length / 1000;
}

describe("the language in a browser", () => {
  it.each([
    { what: "syntax, formatting, editing and all of cty", limitKb: 77, entry: "all-of-hcl.ts" },
    { what: "syntax, evaluation and all functions", limitKb: 162, entry: "all-functions.ts" },
  ])("takes at most $limitKb KB, compressed, for $what", async ({ limitKb, entry }) => {
    const size = compressedKb(await bundle(entry));
    expect(size).toBeGreaterThan(limitKb / 2);
    expect(size).toBeLessThanOrEqual(limitKb);
  });

  describe.skipIf(!haveBrowser)("in Chromium (needs Chromium)", () => {
    const newTab = useBrowser();

    it("evaluates there as here", async () => {
      const { page } = await newTab();
      await page.addScriptTag({ content: await bundle("evaluate-sample.ts") });
      const shown = await page.evaluate("landform.evaluateSample()");
      expect(shown).toBe(evaluateSample());
      expect(shown).toMatchInlineSnapshot(`
        "names = ["00-A","02-C"]
        exact = 10
        joined = "a;b;c;"
        graphs = 2
        groups = [["a","1"],["b","2"]]
        document = {"a":[1,"x"]}
        bytes = "/A=="
        wrong = ?
        Invalid function argument at 9,22-27"
      `);
    });
  });
});
