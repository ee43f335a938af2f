// Formats, lints and tests what differs from `main`, whether it is committed or not.
// Usage: npm run check:changed [-- BRANCH]
import { execFileSync, spawnSync } from "node:child_process";
import path from "node:path";

const root = path.dirname(import.meta.dirname);

function git(...argv: readonly string[]): string[] {
  return execFileSync("git", argv, { cwd: root, encoding: "utf8" })
    .split(/[\0\n]/)
    .filter(Boolean);
}

function run(tool: string, argv: readonly string[]): void {
  const env = { ...process.env, LANDFORM_DEV: "1" };
  const program = path.join(root, "node_modules", tool);
  const { status } = spawnSync(process.execPath, [program, ...argv], { cwd: root, env, stdio: "inherit" });
  if (status !== 0) process.exitCode = 1;
}

const runTests = (argv: readonly string[]): void => run("vitest/vitest.mjs", ["run", "--passWithNoTests", ...argv]);

const [base = "main"] = git("merge-base", process.argv[2] ?? "main", "HEAD");
// Biome's own `--changed` leaves out what is not committed, and oxlint has no such option.
const changed = [
  ...git("diff", "-z", "--name-only", "--diff-filter=d", base),
  ...git("ls-files", "-z", "--others", "--exclude-standard"),
];
const code = changed.filter((file) => /\.(?:ts|[cm]?js)$/.test(file));
const tests = code.filter((file) => file.endsWith(".test.ts"));
const sources = code.filter((file) => file.startsWith("packages/") && !tests.includes(file));
if (changed.some((file) => file.endsWith(".md"))) tests.push("tests/manual/links.test.ts");

if (changed.length === 0) console.log("Nothing has changed.");
else run("@biomejs/biome/bin/biome", ["check", "--write", "--no-errors-on-unmatched", ...changed]);

if (code.length > 0) run("oxlint/bin/oxlint", ["--type-aware", "--no-error-on-unmatched-pattern", ...code]);

// Nearly every test of the packages above imports a file through an index, so only those of its own package run.
const packages = new Set(sources.map((file) => `${file.split("/").slice(0, 3).join("/")}/`));
if (packages.size > 0) runTests([`--changed=${base}`, "--project=source", "--tagsFilter=!long", ...packages]);
if (tests.length > 0) runTests(tests);
