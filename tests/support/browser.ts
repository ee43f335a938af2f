import { existsSync } from "node:fs";
import path from "node:path";
import { type Browser, type BrowserContextOptions, chromium } from "playwright-core";
import { afterAll, beforeAll } from "vitest";

const programs = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome"];
const folders = (process.env.PATH ?? "").split(path.delimiter);

/** The Chromium that `LANDFORM_BROWSER` names, or else one on the `PATH`. */
const executablePath = (process.env.LANDFORM_BROWSER ? [process.env.LANDFORM_BROWSER] : programs)
  .flatMap((name) => folders.map((folder) => path.resolve(name.includes("/") ? "" : folder, name)))
  .find((candidate) => existsSync(candidate));

export const haveBrowser = executablePath !== undefined;

export type Tab = Awaited<ReturnType<ReturnType<typeof useBrowser>>>;

export function launchBrowser(): Promise<Browser> {
  // Playwright's own flags turn off background networking. The full browser still looks up its vendor's hosts.
  const args = [
    "--disable-gpu",
    "--disable-quic",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
  ];
  return chromium.launch({ executablePath: executablePath ?? "", args });
}

/** Run a headless Chromium for the enclosing `describe`. The result opens a page, and records its requests and errors. */
export function useBrowser() {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  return async (options: BrowserContextOptions = {}) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
    // The test's own limit ends a wait.
    page.setDefaultTimeout(0);
    const requests: string[] = [];
    const errors: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (message) => ["error", "warning"].includes(message.type()) && errors.push(message.text()));
    return { page, requests, errors, texts: (selector: string) => page.locator(selector).allTextContents() };
  };
}
