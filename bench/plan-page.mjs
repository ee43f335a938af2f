// Measures how long headless Chromium takes to open the page of `show -html`. Fails at two seconds. Needs `npm run build`.
//
//   node bench/plan-page.mjs [CHANGES] [RUNS]
//
// LANDFORM_BROWSER names the browser; the default is chromium-headless-shell or chromium.
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { median } from "../tests/kit/median.mjs";

const changes = Number(process.argv[2] ?? 10_000);
const runs = Number(process.argv[3] ?? 5);
const allowedMs = 2000;
const landform = fileURLToPath(new URL("../bin/landform", import.meta.url));
const programs = process.env.LANDFORM_BROWSER
  ? [process.env.LANDFORM_BROWSER]
  : ["chromium-headless-shell", "chromium"];
const executablePath = programs
  .flatMap((name) =>
    name.includes("/") ? [name] : process.env.PATH.split(path.delimiter).map((folder) => path.join(folder, name)),
  )
  .find((file) => existsSync(file));
if (executablePath === undefined) throw new Error(`Found no ${programs.join(" or ")}.`);

// Every value differs between instances, so the page cannot share rows.
const configuration = `
resource "terraform_data" "network" {}
resource "terraform_data" "server" {
  count = ${changes - 1}
  input = merge({ network = terraform_data.network.id }, { for n in range(10) : "tag\${n}" => "value-\${count.index}-\${n}" })
}
`;

// Runs after the page's own script. Reading a height forces the layout.
const probe = `<script type="module">
document.body.offsetHeight;
const openMs = performance.now();
const listed = document.getElementById("count").textContent;
const search = document.getElementById("search");
search.value = "value-7";
search.dispatchEvent(new Event("input", { bubbles: true }));
document.body.offsetHeight;
globalThis.measured = { openMs, searchMs: performance.now() - openMs, listed };
</script>`;

const directory = mkdtempSync(path.join(tmpdir(), "landform-page-"));
const run = (program, ...argv) =>
  execFileSync(program, argv, { cwd: directory, encoding: "utf8", maxBuffer: 2 ** 30, stdio: "pipe" });
try {
  writeFileSync(path.join(directory, "main.tf"), configuration);
  run(landform, "plan", "-out=plan");
  const started = performance.now();
  const html = run(landform, "show", "-html", "plan");
  console.log(`show -html: ${Math.round(performance.now() - started)} ms, ${(html.length / 1e6).toFixed(1)} MB`);
  const file = path.join(directory, "plan.html");
  writeFileSync(file, html + probe);
  const args = ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND"];
  const results = [];
  while (results.length < runs) {
    const browser = await chromium.launch({ executablePath, args });
    const page = await browser.newPage();
    await page.goto(pathToFileURL(file).href);
    results.push(await page.evaluate("measured"));
    await browser.close();
  }
  const medianOf = (name) => Math.round(median(results.map((result) => result[name])));
  console.log(
    `${results[0].listed} changes: opens in ${medianOf("openMs")} ms, first search ${medianOf("searchMs")} ms`,
  );
  process.exitCode = medianOf("openMs") < allowedMs ? 0 : 1;
} finally {
  rmSync(directory, { recursive: true, force: true });
}
