// @module-tag release
import { existsSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { repository } from "../../manual/repository.js";
import { haveBrowser, useBrowser } from "../../support/browser.js";

const site = path.join(repository, "docs", "site", "dist");
const isBuilt = existsSync(path.join(site, "index.html"));

/** Questions in the words that people use in public about Terraform, each with the page that answers it. */
const questions = {
  "resources were changed manually in the AWS console": "guides/drift",
  "detect drift on a schedule": "guides/drift",
  "import existing resources into terraform": "guides/importing",
  "rename a resource without destroying it": "guides/refactoring",
  "moving resources from one state file to another": "guides/splitting-states",
  "state lock is stuck after a cancelled pipeline": "guides/recovery",
  "separate state file per environment dev staging prod": "guides/environments",
  "migrate state from local to S3": "guides/remote-state",
  "show sensitive output value": "guides/secrets",
  "pin module version in the lock file": "guides/upgrading-modules-and-providers",
  "prevent_destroy for a module": "guides/protecting-resources",
  "destroy everything except one resource": "guides/targeting",
  "Invalid for_each argument": "guides/unknown-values",
  "count value depends on resource attributes that cannot be determined until apply": "guides/unknown-values",
  "cannot create REST client: no client config": "guides/unknown-values",
  "concise mode for terraform plan": "guides/reviewing-plans",
  "large set of resources takes very long time to plan": "guides/large-configurations",
  "plan shows unexpected changes, forces replacement": "guides/explaining-plans",
  "mock outputs being applied in terragrunt run-all plan": "getting-started/from-terragrunt",
  "secrets are stored in plaintext in the state file": "guides/encryption",
  "apply partially succeeded and left orphaned resources": "guides/recovery",
  "using output from a different state": "guides/many-states",
  "inconsistent final plan": "guides/troubleshooting",
  "upgrade provider version": "guides/upgrading-modules-and-providers",
};

describe.skipIf(!haveBrowser || !isBuilt)(
  'the site (needs Chromium, and "npm ci && npm run build" in docs/site)',
  () => {
    const openTab = useBrowser();

    async function openSite(width = 1280) {
      const tab = await openTab({ viewport: { width, height: 800 } });
      await tab.page.route("http://localhost/**", (route) => {
        const file = path.join(site, new URL(route.request().url()).pathname.replace(/\/$/, "/index.html"));
        return existsSync(file) ? route.fulfill({ path: file }) : route.fulfill({ status: 404 });
      });
      await tab.page.goto("http://localhost/", { waitUntil: "networkidle" });
      return tab;
    }

    it.each([
      { word: "import", want: "/docs/guides/importing.html#import-a-resource-with-an-import-block" },
      { word: "rename", want: "/docs/guides/refactoring.html#rename-a-resource-or-move-it-into-a-module" },
      { word: "lock", want: "/docs/guides/recovery.html#release-a-stuck-state-lock" },
    ])("has the right section among the first results for $word", async ({ word, want }) => {
      const { page, errors, requests } = await openSite();
      await page.getByRole("button", { name: "Search" }).click();
      await page.locator("#localsearch-input").fill(word);
      const firstResults = () =>
        page.locator("a.result").evaluateAll((links) => links.slice(0, 8).map((link) => link.getAttribute("href")));
      await expect.poll(firstResults).toContain(want);

      await page.locator(`a.result[href="${want}"]`).click();
      await page.locator(`h2${want.slice(want.indexOf("#"))}`).waitFor();
      expect(errors).toEqual([]);
      expect(requests.filter((url) => !url.startsWith("http://localhost/"))).toEqual([]);
    });

    it("has the right page among the first three results for a whole question", async () => {
      const { page } = await openSite();
      await page.getByRole("button", { name: "Search" }).click();
      const results = page.locator("a.result");
      for (const [question, want] of Object.entries(questions)) {
        await page.locator("#localsearch-input").fill("");
        await expect.poll(() => results.count()).toBe(0);
        await page.locator("#localsearch-input").fill(question);
        await results.first().waitFor();
        const addresses = await results.evaluateAll((links) => links.map((link) => link.getAttribute("href")));
        const pages = addresses.map((address) => address.replace(/#.*/, ""));
        expect.soft(pages.slice(0, 3), question).toContain(`/docs/${want}.html`);
        expect.soft(pages.filter((address) => /contributing/i.test(address))).toEqual([]);
      }
    });

    it("colours the lines that a diff adds and removes", async () => {
      const { page } = await openSite();
      await page.goto("http://localhost/docs/guides/drift.html", { waitUntil: "networkidle" });
      const diff = page.locator(".language-diff").first();
      const colourOf = (text: string) =>
        diff.locator(".line > span", { hasText: text }).evaluate((span) => getComputedStyle(span).color);
      const colours = await Promise.all(["-replicas", "+replicas", "stage"].map(colourOf));
      expect(new Set(colours).size).toBe(3);
    });

    it("has only the index of the design pages in its navigation", async () => {
      const { page } = await openSite();
      expect(await page.locator('.VPSidebar a[href*="/contributing/"]').count()).toBeGreaterThan(0);
      expect(await page.locator('.VPSidebar a[href*="/design/"]').count()).toBe(1);
    });

    it.each(["guides/troubleshooting", "reference/known-differences", "reference/benchmarks", "reference/backends/s3"])(
      "shows every cell of the tables in %s on a phone",
      async (name) => {
        const { page } = await openSite(390);
        await page.goto(`http://localhost/docs/${name}.html`, { waitUntil: "networkidle" });
        const tables = page.locator(".vp-doc table");
        const hiddenWidths = await tables.evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
        expect(Math.max(...hiddenWidths)).toBe(0);
      },
    );

    it("fits the width of a phone, and has the navigation in a menu", async () => {
      const { page } = await openSite(390);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
      await page.getByRole("button", { name: "Menu" }).click();
      await page.locator(".VPSidebar").getByRole("link", { name: "Tutorial" }).click();
      await expect.poll(() => page.title()).toBe("Tutorial | landform");
    });
  },
);
