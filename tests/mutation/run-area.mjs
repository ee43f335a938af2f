// Runs Stryker on one area, and reads its report.
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { Stryker } from "@stryker-mutator/core";
import { areaNamed, root } from "./areas.mjs";
import { isMissed, textAt } from "./survivors.mjs";

const reportOf = (name) => path.join(root, "tests", "mutation", "reports", `${name}.json`);

/** The mutants of the area's last run, each with its `file` and the `original` text that it replaces. */
export function mutantsOf(name) {
  if (!existsSync(reportOf(name))) return [];
  const { files } = JSON.parse(readFileSync(reportOf(name), "utf8"));
  return areaNamed(name).files.flatMap((file) => {
    const { source = "", mutants = [] } = files[file] ?? {};
    return mutants.map((mutant) => ({ ...mutant, file, source, original: textAt(source, mutant.location) }));
  });
}

/** The places of the last run's survivors in `file`, or all of `file` if it has changed since. */
function survivorsIn(file, mutants) {
  const own = mutants.filter((mutant) => mutant.file === file);
  if (own[0]?.source !== readFileSync(path.join(root, file), "utf8")) return [file];
  return own
    .filter(isMissed)
    .map(({ location: { start, end } }) => `${file}:${start.line}:${start.column - 1}-${end.line}:${end.column - 1}`);
}

export async function runArea(name, { survivors, workers }) {
  const { files, tests } = areaNamed(name);
  const last = mutantsOf(name);
  const mutate = survivors ? files.flatMap((file) => survivorsIn(file, last)) : files;
  if (mutate.length === 0) return;
  process.env.LANDFORM_MUTATION_AREA = name;
  await new Stryker({
    mutate,
    // An emptied string is the wording of a message, or a `kind` that the compiler rejects.
    mutator: { excludedMutations: ["StringLiteral"] },
    ignorePatterns: ["**", ...[...files, ...tests].map((file) => `!/${file}`)],
    tempDirName: "tests/mutation/sandboxes",
    cleanTempDir: "always",
    symlinkNodeModules: false,
    disableTypeChecks: false,
    buildCommand: "node ../../bundle-tests.mjs",
    plugins: [import.meta.resolve("@stryker-mutator/vitest-runner")],
    testRunner: "vitest",
    vitest: { configFile: path.join(root, "tests", "mutation", "vitest.config.mjs"), related: false },
    concurrency: workers,
    timeoutMS: 15_000,
    // The last report supplies only the mutants outside `mutate`. Stryker would not retry a constant after a test is added.
    incremental: true,
    force: true,
    incrementalFile: reportOf(name),
    reporters: [process.stdout.isTTY ? "progress" : "progress-append-only"],
    logLevel: "warn",
    warnings: { slow: false },
  }).runMutationTest();
}
