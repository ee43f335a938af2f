import { formatAbsResourceInstance, moduleOf } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { nearestModule } from "../config-tree.js";
import { errorAt } from "../diagnostics.js";
import { destroysObject } from "./protected-objects.js";

/** An error for each module whose objects are destroyed because the dialect does not read its `.tofu` files. */
export function destroyedInUnreadModules(
  config: ModuleNode,
  changes: readonly ResourceInstanceChange[],
): readonly Diagnostic[] {
  const byModule = Map.groupBy(changes.filter(destroysObject), ({ address }) =>
    nearestModule(config, moduleOf(address.module)),
  );
  return [...byModule].flatMap(([{ module, call }, destroyed]) => {
    if (module.onlyTofuFiles === undefined) return [];
    const names = destroyed.map(({ address }) => formatAbsResourceInstance(address));
    const toDestroy = call === undefined ? "run destroy" : "remove the module block";
    const detail = `This plan would destroy ${abridge(names, 5).join(", ")}. ${module.onlyTofuFiles} If the objects should go, ${toDestroy}.`;
    return errorAt(call?.range, "Objects of a module with only OpenTofu files", detail);
  });
}
