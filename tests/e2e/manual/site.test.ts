// @module-tag long
import { existsSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { repository } from "../../manual/repository.js";
import { haveBrowser, useBrowser } from "../../support/browser.js";

const site = path.join(repository, "site", "dist");
const isBuilt = existsSync(path.join(site, "index.html"));

describe.skipIf(!haveBrowser || !isBuilt)(
  'the site (skipped without Chromium, or before "npm ci && npm run build" in site/)',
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
      { word: "import", want: "/docs/getting-started/everyday-work.html#import-an-object" },
      { word: "rename", want: "/docs/guides/refactoring.html#rename-without-destroying" },
      { word: "lock", want: "/docs/guides/recovery.html#locks" },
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

    it("fits the width of a phone, and has the navigation in a menu", async () => {
      const { page } = await openSite(390);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
      await page.getByRole("button", { name: "Menu" }).click();
      await page.locator(".VPSidebar").getByRole("link", { name: "Tutorial" }).click();
      await expect.poll(() => page.title()).toBe("Tutorial | landform");
    });
  },
);
