import { formatAbsResourceInstance } from "@landform/addrs";
import { objectValue, stringValue } from "@landform/cty";
import type { TypeChange } from "@landform/engine";
import { formatSource, formatValue } from "@landform/hcl";

/** A resource block that has changed its type. One `removed` block covers all its objects, in every environment. */
export interface Retyped {
  /** The old address, without instance keys. */
  readonly resource: string;
  /** One entry for each environment, also for those without objects. */
  readonly environments: readonly { readonly workspace: string; readonly changes: readonly TypeChange[] }[];
}

export function blocksText(all: readonly Retyped[]): string {
  const blocks = all.flatMap((each) => [
    `removed {\nfrom = ${each.resource}\n\nlifecycle {\ndestroy = false\n}\n}\n`,
    ...Array.from(importsOf(each), ([to, ids]) => importBlock(to, ids)),
  ]);
  return formatSource(blocks.join("\n"));
}

/** The workspace and the ID of each environment. The ID is undefined where there is nothing to import. */
type Ids = readonly (readonly [workspace: string, id: string | undefined])[];

/** By new address. */
export function importsOf({ environments }: Retyped): ReadonlyMap<string, Ids> {
  const all = environments.map(({ workspace, changes }) => ({
    workspace,
    ids: new Map(changes.map(({ to, id }) => [formatAbsResourceInstance(to.address), id])),
  }));
  const addresses = new Set(all.flatMap(({ ids }) => [...ids.keys()]));
  return new Map(Array.from(addresses, (to) => [to, all.map(({ workspace, ids }) => [workspace, ids.get(to)])]));
}

function importBlock(to: string, ids: Ids): string {
  const common = ids[0]?.[1];
  if (common !== undefined && ids.every(([, id]) => id === common))
    return `import {\nto = ${to}\nid = ${formatValue(stringValue(common))}\n}\n`;
  const table = objectValue(new Map(ids.flatMap(([name, id]) => (id === undefined ? [] : [[name, stringValue(id)]]))));
  const forEach = `{ for workspace, id in ${formatValue(table)} : workspace => id if workspace == terraform.workspace }`;
  return `import {\nfor_each = ${forEach}\n\nto = ${to}\nid = each.value\n}\n`;
}
