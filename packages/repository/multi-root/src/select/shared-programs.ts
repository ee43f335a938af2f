import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { pathOf, rootError } from "@landform/repository/roots";
import type { LoadedRoot } from "../loaded-root.js";

/**
 * An error for each directory in which several selected environments would run, if one of them starts programs. We cannot
 * know which files a program writes. Running the environments in turn would not help, because a later apply could still
 * read another environment's file.
 */
export function sharedDirectoryErrors(roots: readonly LoadedRoot[]): readonly Diagnostic[] {
  const environments = roots.filter(({ settings }) => settings.instance !== undefined);
  return [...Map.groupBy(environments, pathOf)].flatMap(([directory, group]) => {
    const unchecked = group.length > 1 ? group.filter(({ settings }) => settings.separateFiles !== true) : [];
    const [block] = unchecked.flatMap(({ project }) => blocksStartingPrograms(project.root));
    if (block === undefined) return [];
    const detail = `${block} starts a program in the directory that ${group.map(({ name }) => name).join(", ")} share, so one could use a file that was written for another. Select one at a time with -root=@NAME. If the programs write no files, different ones for each environment, or only into the folder of their own downloaded module, set separate_files = true for "${directory}" in ${rootsFileName}.`;
    return [rootError("Environments may share files", detail)];
  });
}

/** The blocks at or below a module that start programs on this machine. */
function blocksStartingPrograms({ module, children }: ModuleNode): readonly string[] {
  const provisioned = [...module.managedResources].filter(([, { provisioners }]) =>
    provisioners.some(({ type }) => type === "local-exec"),
  );
  const external = [...module.dataResources.values()].filter(({ type }) => type === "external");
  return [
    ...provisioned.map(([address]) => address),
    ...external.map(({ name }) => `data.external.${name}`),
    ...[...children].flatMap(([name, child]) =>
      blocksStartingPrograms(child).map((address) => `module.${name}.${address}`),
    ),
  ];
}
