import type { ModuleNode } from "@landform/config";
import type { Components } from "@landform/plan";
import { inModule, modulesIn } from "./config-tree.js";

/** The components of all modules, as their programs have recorded them. */
export function declaredComponents(config: ModuleNode): Components {
  return new Map(
    [...modulesIn(config)].flatMap((module) =>
      Array.from(module.module.program?.components ?? [], ([key, members]): [string, readonly string[]] => [
        inModule({ module }, `component.${key}`),
        members.map((member) => inModule({ module }, member)).sort(),
      ]),
    ),
  );
}
