import { expect, it } from "vitest";
import { movesOfComponent } from "./component-moves.js";

it.each([
  {
    rule: "moves each resource and module, but nothing that is only read",
    renames: ["old_ api_"],
    calls: [
      ["api_", "vm.api_web module.api_net data.vm.api_base ephemeral.key.api_token"],
      ["db_", "vm.db_main"],
    ],
    want: ["vm.old_web > vm.api_web", "module.old_net > module.api_net"],
  },
  {
    rule: "moves the members of all calls with the prefix, and none whose name only starts alike",
    renames: ["old_ api_"],
    calls: [
      ["api_", "vm.api_a"],
      ["api_v2_", "vm.api_v2_a"],
      ["api_", "vm.api_b"],
    ],
    want: ["vm.old_a > vm.api_a", "vm.old_b > vm.api_b"],
  },
  {
    rule: "leaves a type alone that starts like the prefix",
    renames: ["old_ api_"],
    calls: [["api_", "api_key.api_main"]],
    want: ["api_key.old_main > api_key.api_main"],
  },
  { rule: "moves nothing without such a component", renames: ["old_ api_"], calls: [["db_", "vm.db_a"]], want: [] },
  {
    rule: "chains the moves of a component that was renamed twice",
    renames: ["a_ b_", "b_ c_", "x_ y_"],
    calls: [
      ["c_", "vm.c_web"],
      ["y_", "vm.y_db"],
    ],
    want: ["vm.a_web > vm.b_web", "vm.b_web > vm.c_web", "vm.x_db > vm.y_db"],
  },
  {
    rule: "moves an inner component's member to where the outer move picks it up",
    renames: ["new_cache_ new_memo_", "old_ new_"],
    calls: [
      ["new_", "vm.new_memo_a"],
      ["new_memo_", "vm.new_memo_a"],
    ],
    want: ["vm.new_cache_a > vm.old_memo_a", "vm.old_memo_a > vm.new_memo_a"],
  },
  {
    rule: "takes the nearest of two renamed components around it",
    renames: ["a_b_old_ a_b_c_", "x_ a_", "a_y_ a_b_"],
    calls: ["a_", "a_b_", "a_b_c_"].map((prefix) => [prefix, "vm.a_b_c_web"]),
    want: ["vm.a_b_old_web > vm.a_y_c_web", "vm.x_b_c_web > vm.a_b_c_web", "vm.a_y_c_web > vm.x_b_c_web"],
  },
  {
    rule: "ignores a renamed component that only has a shorter name",
    renames: ["old_ api_v2_", "legacy_ api_"],
    calls: [
      ["api_", "vm.api_a"],
      ["api_v2_", "vm.api_v2_a"],
    ],
    want: ["vm.old_a > vm.api_v2_a", "vm.legacy_a > vm.api_a"],
  },
  {
    rule: "makes no move onto itself if the outer rename says the same",
    renames: ["old_db_ new_db_", "old_ new_"],
    calls: ["new_", "new_db_"].map((prefix) => [prefix, "vm.new_db_a"]),
    want: ["vm.old_db_a > vm.new_db_a", "vm.old_db_a > vm.new_db_a"],
  },
])("$rule", ({ renames, calls, want }) => {
  const all = renames.map((text) => text.split(" ")).map(([from, to]) => ({ from, to }));
  const index = { calls: calls.map(([prefix, members]) => ({ prefix, members: members.split(" ") })) };
  const moves = all.flatMap((rename) => movesOfComponent(rename, all, index));
  expect(moves.map(({ from, to }) => `${from} > ${to}`)).toEqual(want);
});
