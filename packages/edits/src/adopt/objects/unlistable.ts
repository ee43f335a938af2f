// The import IDs of objects that the provider cannot list.

import type { ConfiguredProvider } from "@landform/engine";
import { type Data, dataOf } from "../../plain/data.js";
import { factsOf } from "../type-facts.js";
import { readDataSource } from "./read-data-source.js";
import { nameIn, textsAt } from "./value-paths.js";

export interface NamingObject {
  readonly type: string;
  readonly data: Data;
}

/** The IDs of this type in `objects`, at the places that the table of facts has. */
export function idsNamedIn(objects: readonly NamingObject[], type: string): readonly string[] {
  const ids = (factsOf(type).namedIn ?? []).flatMap((place) => {
    const [owner, path] = splitPlace(place);
    return objects.flatMap((each) => (each.type === owner ? textsAt(each.data, path) : []));
  });
  return [...new Set(ids.map(nameIn))];
}

/** The IDs of all objects of this type. Undefined unless the table of facts has a data source for it that can be read. */
export async function idsFromDataSource(
  provider: ConfiguredProvider,
  type: string,
): Promise<readonly string[] | undefined> {
  const { listedIn } = factsOf(type);
  if (listedIn === undefined) return undefined;
  const [source, path] = splitPlace(listedIn);
  const result = await readDataSource(provider, source, new Map());
  return result && textsAt(dataOf(result), path).map(nameIn);
}

function splitPlace(place: string): readonly [string, string] {
  const dot = place.indexOf(".");
  return [place.slice(0, dot), place.slice(dot + 1)];
}
