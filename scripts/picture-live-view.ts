// Makes docs/images/live-view.png from a real `apply -all` in a terminal emulator. Its objects only wait.
// Usage: npm run build && node scripts/picture-live-view.ts
// Needs `chromium-headless-shell` or the Chromium that LANDFORM_BROWSER names, and util-linux's `script`.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { IBufferLine } from "@xterm/headless";
import { chromium } from "playwright-core";
import { temporaryDirectory } from "../tests/support/directories.mjs";
import { startInTerminal } from "../tests/support/terminal.mjs";

interface Cell {
  readonly text: string;
  readonly isBold: boolean;
}

const inRepository = (file: string): string => fileURLToPath(new URL(`../${file}`, import.meta.url));
const landform = inRepository("bin/landform");
const waits = (name: string, seconds: number, more = ""): string =>
  `resource "time_sleep" "${name}" {\n  create_duration = "${seconds}s"\n  ${more}\n}\n`;
const calls = (name: string): string => `module "${name}" { source = "../modules/${name}" }\n`;
const cwd = temporaryDirectory({
  "app/main.tf": waits("certificate", 60) + waits("queue", 3) + calls("web"),
  "data/main.tf": calls("database"),
  "dns/main.tf": waits("zone", 5),
  "modules/web/main.tf": waits("image", 9) + waits("server", 60, "count = 2\ndepends_on = [time_sleep.image]"),
  "modules/database/main.tf": waits("subnets", 2) + waits("primary", 60, "depends_on = [time_sleep.subnets]"),
});

/** The screen from the first closing line on, as rows of cells. */
async function screenDuringApply(): Promise<Cell[][]> {
  await startInTerminal([landform, "init", "-all"], { cwd }).ended;
  const session = startInTerminal([landform, "apply", "-all", "-auto-approve"], { cwd, columns: 100, rows: 30 });
  await session.sees(/running, 14s/);
  const { active } = session.terminal.buffer;
  const lines = Array.from({ length: active.baseY + active.cursorY }, (_, index) => active.getLine(index)).filter(
    (line) => line !== undefined,
  );
  const rows = lines.slice(lines.findIndex((line) => line.translateToString().includes("complete"))).map(cellsOf);
  session.type("\u0003");
  await session.ended;
  return rows;
}

function cellsOf(line: IBufferLine): Cell[] {
  const cells = Array.from({ length: line.length }, (_, column) => line.getCell(column));
  return cells.map((cell) => ({ text: cell?.getChars() || " ", isBold: Boolean(cell?.isBold()) }));
}

const htmlOf = ({ text, isBold }: Cell): string =>
  isBold ? `<b>&#${text.codePointAt(0)};</b>` : `&#${text.codePointAt(0)};`;
const screen = (await screenDuringApply()).map((cells) => cells.map(htmlOf).join("")).join("\n");
const style = "display: inline-block; padding: 18px; background: #1b1f27; color: #dde3ec; font: 14px/1.45 monospace";
const executablePath = execFileSync("which", [process.env.LANDFORM_BROWSER ?? "chromium-headless-shell"], {
  encoding: "utf8",
}).trim();
const browser = await chromium.launch({ executablePath, args: ["--host-resolver-rules=MAP * ~NOTFOUND"] });
const page = await browser.newPage({ deviceScaleFactor: 1.5 });
await page.setContent(`<pre style="${style}">${screen}</pre>`);
await page.locator("pre").screenshot({ path: inRepository("docs/images/live-view.png") });
await browser.close();
