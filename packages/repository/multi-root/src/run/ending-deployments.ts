// A deployment of a Terraform Stack with `destroy = true` gets a destroy plan within an ordinary run.
import type { Diagnostic } from "@landform/diagnostics";
import type { Picture, RootSource } from "@landform/repository/picture";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import type { RootPlan } from "../roots-plan.js";

export function isEnding(root: Pick<RootSource, "settings"> | undefined): boolean {
  return root?.settings.deployment?.destroys === true;
}

/** Whether a plan is that of an ending deployment. A saved one may be older than its `destroy` argument. */
export function isEndingPlan({ shown, former }: RootPlan, root: RootSource | undefined): boolean {
  return former === undefined && isEnding(root) && (shown === undefined || shown.plan.mode === "destroy");
}

/** An error if roots that stay take outputs from the ending deployment `name`. Those that only wait for it do not count. */
export async function stillReadErrors(name: string, picture: Picture): Promise<readonly Diagnostic[]> {
  const readers = (await picture.dependentsOf(name)).flatMap((dependent) => {
    const root = picture.roots.get(dependent.name);
    if (root === undefined || root.former !== undefined || isEnding(root)) return [];
    const { inputs, dependsOn } = root.settings;
    return inputs.some((input) => input.root === name) || !dependsOn.includes(name) ? root.name : [];
  });
  if (readers.length === 0) return [];
  const detail = `${name} has destroy = true, but these roots still read its outputs: ${abbreviatedNameList(readers)}. Remove that from them, or destroy them in the same change.`;
  return [rootError("Destroyed deployment is still read", detail)];
}
