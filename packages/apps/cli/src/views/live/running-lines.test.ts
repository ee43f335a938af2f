import { parseAbsResourceInstance } from "@landform/addrs";
import { componentFinder } from "@landform/plan";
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

  it("groups by component, around and inside of modules", () => {
    const componentsOf = componentFinder(
      new Map([
        ["component.api_db", ["module.api_db_m"]],
        ["component.api", ["module.api_db_m", "x.api_a"]],
        ["module.api_db_m.component.log", ["module.api_db_m.x.log_a"]],
      ]),
    );
    const calls = ["x.api_a[0]", "module.api_db_m[1].x.log_a", "x.api_key"]
      .map((text) => parseAbsResourceInstance(text))
      .map((address) => ({ address, components: componentsOf(address), verb: "Creating", since: 0 }));
    expect(runningLines(calls, { rows: 9, columns: 80 }, 5000)).toEqual([
      "     5s  Creating x.api_key",
      "  component.api",
      "     5s  Creating x.api_a[0]",
      "  component.api > component.api_db > module.api_db_m[1] > component.log",
      "     5s  Creating x.log_a",
    ]);
  });
});
