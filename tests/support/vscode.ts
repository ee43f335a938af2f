// Drives VS Code as a user would: code-server in a headless Chromium, with the packed extension installed.
import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Locator, Page } from "playwright-core";
import { repository } from "../manual/repository.js";
import { launchBrowser } from "./browser.js";
import { releaseFile, systemFileName } from "./release-files.js";
import { freePort } from "./servers/ports.mjs";

export const codeServer = process.env.LANDFORM_CODE_SERVER;

const quietSettings = {
  "telemetry.telemetryLevel": "off",
  "extensions.autoCheckUpdates": false,
  "extensions.ignoreRecommendations": true,
  "chat.disableAIFeatures": true,
  "git.enabled": false,
  // Without a graphics card, each frame of an animation costs processor time.
  "workbench.reduceMotion": "on",
  "editor.cursorBlinking": "solid",
  // The text of a terminal is then in the page.
  "terminal.integrated.gpuAcceleration": "off",
  "files.autoSave": "off",
  "editor.minimap.enabled": false,
  "security.workspace.trust.startupPrompt": "never",
  "workbench.startupEditor": "none",
  "workbench.secondarySideBar.defaultVisibility": "hidden",
};

export interface EditorOptions {
  /** The user's settings. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly viewport?: { readonly width: number; readonly height: number };
}

/** Open `folder` in Restricted Mode, as a new user with an empty home directory. The extension is packed from `dist`. */
export async function openVsCode(folder: string, options: EditorOptions = {}): Promise<VsCode> {
  const home = mkdtempSync(path.join(tmpdir(), "landform-vscode-"));
  mkdirSync(path.join(home, "data", "User"), { recursive: true });
  writeFileSync(path.join(home, "data/User/settings.json"), JSON.stringify({ ...quietSettings, ...options.settings }));
  const extension = releaseFile(systemFileName("vsix")) ?? packExtension(home);

  // conda's code-server starts the `node` in the PATH.
  const program = codeServer ?? "";
  const PATH = `${path.dirname(program)}${path.delimiter}${process.env.PATH}`;
  const env = { PATH, HOME: home, EXTENSIONS_GALLERY: "{}", ...options.env };
  const flags = [
    "--disable-telemetry",
    "--disable-update-check",
    "--user-data-dir",
    `${home}/data`,
    "--extensions-dir",
    `${home}/extensions`,
  ];
  execFileSync(program, [...flags, "--install-extension", extension], { env });
  const address = `127.0.0.1:${await freePort()}`;
  const server = spawn(program, [...flags, "--auth", "none", "--disable-proxy", "--bind-addr", address], {
    env,
    stdio: "ignore",
    detached: true,
  });
  const stop = (): void => {
    process.off("exit", stop);
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid, "SIGKILL");
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once("exit", stop);

  const browser = await launchBrowser();
  const page = await browser.newPage({ viewport: options.viewport ?? { width: 1280, height: 800 } });
  page.setDefaultTimeout(120_000);
  while (!(await fetch(`http://${address}/healthz`).catch(() => undefined))?.ok) {
    if (server.exitCode !== null) throw new Error(`code-server exited with ${server.exitCode}`);
    await setTimeout(200);
  }
  await page.goto(`http://${address}/?folder=${encodeURIComponent(folder)}`);
  await page.locator(".explorer-folders-view .monaco-list-row").first().waitFor();
  return new VsCode(page, home, () => browser.close().finally(stop));
}

function packExtension(scratch: string): string {
  const release = path.join(scratch, "release");
  execFileSync(process.execPath, ["scripts/release.ts", "--skip-build", "--out", release], { cwd: repository });
  return path.join(release, systemFileName("vsix"));
}

/** One window. `page` is there for whatever has no method. */
export class VsCode {
  readonly page: Page;
  /** The logs are in `data/logs`. */
  readonly home: string;
  readonly close: () => Promise<void>;

  constructor(page: Page, home: string, close: () => Promise<void>) {
    this.page = page;
    this.home = home;
    this.close = close;
  }

  /** Run a command of the palette. */
  command(title: string): Promise<void> {
    return this.#pick(`>${title}`, title);
  }

  async open(file: string): Promise<void> {
    await this.#pick(file, path.basename(file));
    await this.page.locator(`.monaco-editor[data-uri$="/${file}"] .view-line`).first().waitFor();
  }

  /** Both count from 1. */
  goTo(line: number, column: number): Promise<void> {
    return this.#pick(`:${line}:${column}`, `line ${line}`);
  }

  async trust(): Promise<void> {
    await this.command("Workspaces: Manage Workspace Trust");
    await this.page
      .locator(".workspace-trust-editor")
      .getByRole("button", { name: /^Trust\b/ })
      .first()
      .click();
    await this.page.locator("#status\\.workspaceTrust").waitFor({ state: "detached" });
    await this.page.locator(".monaco-modal-editor-block .codicon-close").first().click();
  }

  /** Show the hover at a position, and return its text. */
  async hover(line: number, column: number): Promise<string> {
    await this.page.keyboard.press("Escape");
    await this.goTo(line, column);
    await this.command("Show or Focus Hover");
    const rows = this.page.locator(".monaco-hover:visible .hover-row").filter({ hasNotText: "Loading..." });
    await rows.first().waitFor();
    return (await textsOf(rows)).join("\n");
  }

  async rename(line: number, column: number, name: string): Promise<void> {
    await this.goTo(line, column);
    await this.page.keyboard.press("F2");
    await this.page.locator(".rename-input:focus").fill(name);
    await this.page.keyboard.press("Enter");
  }

  /** Add a variable file to the chosen ones, or remove it. */
  async chooseVariableFile(file: string): Promise<void> {
    await this.command("Landform: Choose Variable Files");
    await this.page.locator(".quick-input-list .monaco-list-row", { hasText: file }).click();
    await this.page.locator(".quick-input-widget").getByRole("button", { name: "OK" }).click();
  }

  /** Click the environment in the status bar, and choose the one whose row has `text`. */
  async chooseEnvironment(text: string): Promise<void> {
    await this.page.locator(".statusbar-item", { has: this.page.locator(".codicon-server-environment") }).click();
    await this.page.locator(".quick-input-list .monaco-list-row:visible", { hasText: text }).first().click();
  }

  /** The visible lines with their inlay hints, in no fixed order. */
  lines(): Promise<string[]> {
    return this.texts(".editor-instance .view-line");
  }

  /** The rows of the Problems view, once it is open. */
  problems(): Promise<string[]> {
    return this.texts(".markers-panel .marker-message");
  }

  lenses(): Promise<string[]> {
    return this.texts(".codelens-decoration");
  }

  statusBar(): Promise<string[]> {
    return this.texts(".statusbar-item");
  }

  notifications(): Promise<string[]> {
    return this.texts(".notification-list-item-message");
  }

  texts(selector: string): Promise<string[]> {
    return textsOf(this.page.locator(selector));
  }

  /** The palette lacks what was registered after it opened, so it is opened again until it has `label`. */
  async #pick(input: string, label: string): Promise<void> {
    const row = this.page.locator(".quick-input-list .monaco-list-row:visible", { hasText: label }).first();
    for (let attempt = 1; ; attempt++) {
      await this.page.keyboard.press("F1");
      await this.page.locator(".quick-input-box input:focus").fill(input);
      try {
        await row.waitFor({ timeout: 3000 * attempt });
        return await row.click();
      } catch (error) {
        if (attempt === 5) throw error;
        await this.page.keyboard.press("Escape");
      }
    }
  }
}

async function textsOf(locator: Locator): Promise<string[]> {
  return (await locator.allTextContents()).map((text) => text.replaceAll(/\s+/g, " ").trim());
}
