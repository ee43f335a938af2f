import type { Dialect } from "@landform/addrs";

export { dialects } from "@landform/addrs";

export function isDialectName(name: unknown): name is Dialect["name"] {
  return name === "terraform" || name === "tofu";
}
