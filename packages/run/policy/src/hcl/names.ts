import type { TraversalStep } from "@landform/hcl";
import type { Input, Local, Place, SharedNames } from "./policy-set.js";

/** What `local.NAME` may mean: the policy's own, else the file's, else those of other files. */
export function localsNamed(name: string, { file, policy }: Place, names: SharedNames): readonly Local[] {
  const near = policy?.locals.get(name) ?? file.locals.get(name);
  return near === undefined ? (names.sharedLocals.get(name) ?? []) : [near];
}

export function inputsNamed(name: string, { file }: Place, names: SharedNames): readonly Input[] {
  const near = file.inputs.get(name);
  return near === undefined ? (names.sharedInputs.get(name) ?? []) : [near];
}

/** The name in `.name` or `["name"]`. */
export function nameIn(step: TraversalStep | undefined): string | undefined {
  if (step?.kind === "attribute") return step.name;
  const key = step?.kind === "index" ? step.key : undefined;
  return key?.kind === "known" && typeof key.raw === "string" ? key.raw : undefined;
}
