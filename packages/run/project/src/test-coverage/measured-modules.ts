import path from "node:path";
import type { Module, ModuleNode } from "@landform/config";
import { workingDirectory } from "@landform/diagnostics/node";
import { isWithin } from "@landform/system";
import type { Project } from "../project.js";
import type { ProjectTests } from "../test-runner/test-project.js";

export interface MeasuredModules {
  /** By absolute directory. */
  readonly modules: ReadonlyMap<string, Module>;
  /** The absolute directories of the local modules that those call outside the tested directory. */
  readonly outside: ReadonlySet<string>;
}

/**
 * The tested module and the local modules below it that it calls. A module that only `run` blocks lead to is a setup
 * module, unless it is outside the test directory and such a run checks something.
 */
export function measuredModules(
  { root, directory }: Pick<Project, "root" | "directory">,
  tests: Omit<ProjectTests, "lookup">,
): MeasuredModules {
  const tested = path.resolve(workingDirectory(), directory);
  const testDirectory = path.resolve(tested, tests.directory);
  const isAmongTests = (each: string): boolean => !isWithin(tested, testDirectory) && isWithin(each, testDirectory);
  const ofRuns = [...tests.files.values()]
    .flatMap(({ runs }) => runs)
    .filter((run) => run.module?.source.kind === "local" && run.asserts.length + run.expectFailures.length > 0)
    .flatMap((run) => tests.modules.get(run) ?? [])
    .flatMap(localModules)
    .filter(([each]) => !isAmongTests(each));
  const all = [...ofRuns, ...localModules(root)];
  return {
    modules: new Map(all.filter(([each]) => isWithin(each, tested))),
    outside: new Set(all.map(([each]) => each).filter((each) => !isWithin(each, tested))),
  };
}

/** With their absolute directories. What a downloaded module calls is downloaded too. */
function localModules({ module, children }: ModuleNode): readonly (readonly [string, Module])[] {
  const local = [...children.values()].filter(({ call }) => call?.sourceAddress?.kind === "local");
  return [[path.resolve(workingDirectory(), module.directory), module], ...local.flatMap(localModules)];
}
