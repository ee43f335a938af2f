import type { ModuleNode } from "@landform/config";
import { Limiter } from "@landform/dag";
import type { RootsRun } from "./root.js";
import type { RootPlan } from "./roots-plan.js";

/** Runs the applies of one directory's instances in turn if they start programs, which may write files there. */
export function createTurns(): <T>(root: RootPlan, apply: () => Promise<T>) => Promise<T> {
  const turns = new Map<string, Limiter>();
  return ({ content }, apply) => {
    const project = content?.project;
    if (project?.instance === undefined || programsIn(project.root).length === 0) return apply();
    const turn = turns.get(project.directory) ?? new Limiter(1);
    turns.set(project.directory, turn);
    return turn.run(apply);
  };
}

/** Warn of each directory in which several planned instances start programs. What those write cannot be checked. */
export function warnOfSharedPrograms(plans: readonly RootPlan[], run: RootsRun): void {
  const projects = plans.flatMap(({ name, content }) =>
    content?.project.instance === undefined ? [] : { name, project: content.project },
  );
  for (const directory of new Set(projects.map(({ project }) => project.directory))) {
    const instances = projects.filter(({ project }) => project.directory === directory);
    const [block] = instances.length > 1 ? instances.flatMap(({ project }) => programsIn(project.root)) : [];
    if (block === undefined) continue;
    const detail = `${block} starts a program in the directory of ${instances.map(({ name }) => name).join(", ")}. They are applied in turn, but all are planned first, so one may get a file that was written for another. Give such files a path for each instance, or select one at a time with -root=@NAME.`;
    run.report(undefined, [{ severity: "warning", summary: "Instances may share files", detail }]);
  }
}

/** The blocks at or below a module that start programs on this machine. */
function programsIn({ module, children }: ModuleNode): readonly string[] {
  const provisioned = [...module.managedResources].filter(([, { provisioners }]) =>
    provisioners.some(({ type }) => type === "local-exec"),
  );
  const external = [...module.dataResources.values()].filter(({ type }) => type === "external");
  return [
    ...provisioned.map(([address]) => address),
    ...external.map(({ name }) => `data.external.${name}`),
    ...[...children].flatMap(([name, child]) => programsIn(child).map((address) => `module.${name}.${address}`)),
  ];
}
