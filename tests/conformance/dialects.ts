import type { Dialect } from "@landform/dialect";

export { dialects } from "@landform/dialect";

export function isDialectName(name: unknown): name is Dialect["name"] {
  return name === "terraform" || name === "tofu";
}
