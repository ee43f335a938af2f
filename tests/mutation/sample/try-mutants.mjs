// Runs, for each drawn mutant, the unit tests that reach it.
import { readFileSync } from "node:fs";
import path from "node:path";
import { createVitest } from "vitest/node";
import { root } from "../areas.mjs";

const packageOf = (file) => path.relative(root, path.resolve(root, file)).split(path.sep).slice(0, 3).join("/");
const isLong = (file) => /^\/\/ @module-tag (?:long|release)$/m.test(readFileSync(file, "utf8"));

/** Runs the tests once without a mutant, and returns `{ file, tests, reached }` for each file. */
async function findReach(vitest, folders) {
  const isBeside = (file) => folders.some((folder) => packageOf(file).startsWith(folder));
  const all = await vitest.globTestSpecifications();
  const chosen = all.filter(({ moduleId }) => isBeside(moduleId) || !isLong(moduleId));
  const { testModules } = await vitest.runTestSpecifications(chosen);
  // A test that fails anyway says nothing about a mutant.
  return testModules.map((module) => ({
    file: module.moduleId,
    reached: module.ok() ? (module.meta().reached ?? []) : [],
    tests: Array.from(module.children.allTests("passed"), (test) => ({ id: test.id, reached: test.meta().reached })),
    isBroken: !module.ok(),
  }));
}

/** The tests of the mutant's own package come first, because they are the likeliest to fail. */
function batchesFor({ id, fileName }, reach, project) {
  const isOwn = ({ file }) => packageOf(file) === packageOf(fileName);
  // Only the first file that imports a module runs its top level, but the others use the result.
  const runsOnLoad = reach.some(({ reached }) => reached.includes(id));
  const specificationsOf = (module) => {
    if (module.reached.includes(id) || (runsOnLoad && isOwn(module) && !module.isBroken))
      return [project.createSpecification(module.file)];
    const testIds = module.tests.filter(({ reached }) => reached?.includes(id)).map((test) => test.id);
    return testIds.length === 0 ? [] : [project.createSpecification(module.file, { testIds })];
  };
  return [reach.filter(isOwn), reach.filter((module) => !isOwn(module))]
    .map((modules) => modules.flatMap(specificationsOf))
    .filter((batch) => batch.length > 0);
}

/** The first test file that fails. */
async function findFailure(vitest, batches) {
  for (const batch of batches) {
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications(batch);
    const ran = new Set(batch.map(({ moduleId }) => moduleId));
    const failed = testModules.find((module) => ran.has(module.moduleId) && module.state() === "failed");
    if (failed !== undefined) return path.relative(root, failed.moduleId);
    if (unhandledErrors.length > 0) return "an error outside the tests";
  }
  return undefined;
}

/** Yields each mutant with its `status`, by Stryker's names, and with the file that it is `killedBy`. */
export async function* tryMutants(mutants, { folders, workers }) {
  const config = path.join(import.meta.dirname, "vitest.config.mjs");
  const vitest = await createVitest("test", { config, watch: false, reporters: [{}], maxWorkers: workers });
  try {
    await vitest.standalone();
    const project = vitest.getRootProject();
    const reach = await findReach(vitest, folders);
    for (const { file } of reach.filter(({ isBroken }) => isBroken)) console.error(`Fails without a mutant: ${file}`);
    project.config.bail = 1;
    for (const mutant of mutants) {
      const batches = batchesFor(mutant, reach, project);
      project.provide("mutant", mutant.id);
      const killedBy = await findFailure(vitest, batches);
      const missed = batches.length === 0 ? "NoCoverage" : "Survived";
      yield { ...mutant, status: killedBy === undefined ? missed : "Killed", killedBy };
    }
  } finally {
    await vitest.close();
  }
}
