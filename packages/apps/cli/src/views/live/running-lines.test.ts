import { parseAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { runningLines } from "./running-lines.js";

function linesOf(calls: readonly string[], rows: number, columns: number): readonly string[] {
  const running = calls.map((call) => {
    const [address, root] = call.split(" in ");
    return { root, address: parseAbsResourceInstance(address), verb: "Creating", since: 0 };
  });
  return runningLines(running, { rows, columns }, 5000);
}

describe("runningLines", () => {
  it.each([
    [
      "groups by module, below the root's own objects",
      [["module.m.x.a", "x.b", "module.m.x.c"], 9, 80],
      ["     5s  Creating x.b", "  module.m", "     5s  Creating x.a", "     5s  Creating x.c"],
    ],
    [
      "keeps roots apart",
      [["module.m.x.a in two", "x.a in one"], 9, 80],
      ["  [one]", "     5s  Creating x.a", "  [two] module.m", "     5s  Creating x.a"],
    ],
    [
      "counts what does not fit",
      [["x.a in one", "x.a in two", "x.b in one"], 3, 80],
      ["  [one]", "     5s  Creating x.a", "  and 2 more"],
    ],
    ["cuts wide names in the middle", [['x.a["東京東京東京東京1"]'], 9, 33], ['     5s  Creating x.a["...東京1"]']],
    ["lists nothing without room", [["x.a"], -1, 80], []],
  ])("%s", (_, given, expected) => expect(linesOf(...given)).toEqual(expected));
});
