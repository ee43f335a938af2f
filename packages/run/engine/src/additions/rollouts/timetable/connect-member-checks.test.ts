import { expect, it } from "vitest";
import { each, graphOf, planOf, rule } from "../../../../../../../tests/support/rollout-notation.js";
import { connectMemberChecks } from "./connect-member-checks.js";

const checks = each("read data.h", 2);

it.each([
  {
    what: "a check waits for the changes of its own member, and nothing else waits",
    changes: `update n[0], no-op n[1], delete f[0], update f[1], ${checks}`,
    want: { "read data.h[0]": "destroy f[0], update n[0]", "read data.h[1]": "update f[1]" },
  },
  {
    what: "a check does not wait for a change that depends on it",
    changes: `update n[0], no-op n[1], update f[0], ${checks}`,
    after: { "update f[0]": "read data.h[0]" },
    want: { "read data.h[0]": "update n[0]", "update f[0]": "read data.h[0]" },
  },
  {
    what: "a check keeps its own dependency if new edges would close a cycle through it",
    changes: `update n[0], no-op n[1], update f[0], ${checks}, ${each("read data.p", 2)}`,
    after: { "read data.h[0]": "update n[0]", "update n[0]": "read data.p[0]", "update f[0]": "read data.h[0]" },
    want: { "read data.h[0]": "update n[0]", "update n[0]": "read data.p[0]", "update f[0]": "read data.h[0]" },
  },
  {
    what: "a data source in a member's module, which may be a lookup, does not wait",
    changes: "update module.m[0].n, read module.m[0].data.h",
    rules: [rule("module.m")],
    want: {},
  },
])("$what", ({ changes, rules = [rule("n", 1, "f, data.*")], after, want }) => {
  const plan = planOf({ changes, rules });
  const draft = graphOf(plan, after);
  connectMemberChecks(draft, { plan });
  const edges = [...draft.vertices()].flatMap((vertex) => {
    const awaited = Array.from(draft.dependenciesOf(vertex), ({ name }) => name).sort();
    return awaited.length === 0 ? [] : [[vertex.name, awaited.join(", ")]];
  });
  expect(Object.fromEntries(edges)).toEqual(want);
});
