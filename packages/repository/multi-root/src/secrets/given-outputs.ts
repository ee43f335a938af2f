import { attributeOf, type Value, withoutMarks } from "@landform/cty";
import type { StateReader } from "@landform/repository/states";

/**
 * The names among the `given` secret outputs that count for the state which a data source has read. An entry is `NAME`, or
 * `WORKSPACE/NAME` for one workspace of a server. That counts too if the state's place is not known.
 */
export function givenOutputsIn(given: readonly string[], reader: StateReader, result: Value): ReadonlySet<string> {
  const { value } = withoutMarks(result);
  if (given.length === 0 || value.kind !== "known") return new Set();
  const location = reader.locate((name) => attributeOf(value, name), { directory: "/", env: {} });
  const [kind, , workspace]: readonly unknown[] = JSON.parse(location?.key.toLowerCase() ?? "[]");
  const isRead = (owner: string): boolean => location === undefined || (kind === "remote" && workspace === owner);
  return new Set(
    given.flatMap((entry) => {
      const [name = "", owner] = entry.split("/").reverse();
      return owner === undefined || isRead(owner.toLowerCase()) ? name : [];
    }),
  );
}
