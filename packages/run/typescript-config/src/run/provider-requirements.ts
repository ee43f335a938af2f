import { isRecord } from "@landform/diagnostics";
import type { Declaration } from "./program.js";

interface Requirement {
  readonly source?: string;
  readonly version?: string;
  readonly configuration_aliases?: readonly string[];
}

export function hasRequirements({ path, body }: Declaration): boolean {
  return path[0] === "terraform" && isRecord(body) && isRecord(body.required_providers);
}

/** Move the `required_providers` of `later` into `first`, because a module may have only one such block. Throws if two sources differ. */
export function mergeRequirements(first: Declaration, later: Declaration): readonly [Declaration, Declaration] {
  const { required_providers: added, ...rest } = Object(later.body);
  const all = new Map(Object.entries(Object(first.body).required_providers));
  for (const [name, entry] of Object.entries(added))
    all.set(name, all.has(name) ? combine(name, requirementOf(all.get(name)), requirementOf(entry)) : entry);
  return [
    { ...first, body: { ...Object(first.body), required_providers: Object.fromEntries(all) } },
    { ...later, body: rest },
  ];
}

function requirementOf(entry: unknown): Requirement {
  return typeof entry === "string" ? { version: entry } : Object(entry);
}

/** The lists are sorted, because the order of calls may differ between a plan and its apply. */
function combine(name: string, a: Requirement, b: Requirement): Requirement {
  if (a.source && b.source && a.source.toLowerCase() !== b.source.toLowerCase())
    throw new Error(
      `The provider "${name}" is already required from "${a.source}". Give "${b.source}" another local name.`,
    );
  const versions = new Set([a, b].flatMap(({ version }) => version?.split(/\s*,\s*/) ?? []));
  const aliases = new Set([a, b].flatMap((each) => each.configuration_aliases ?? []));
  return {
    ...a,
    ...b,
    ...(versions.size > 0 && { version: [...versions].sort().join(", ") }),
    ...(aliases.size > 0 && { configuration_aliases: [...aliases].sort() }),
  };
}
