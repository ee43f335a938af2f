import { expect, it } from "vitest";
import { withRemovalOrder } from "./removal-order.js";

it("a removed root is destroyed after its former users have changed, and before what it used", () => {
  const plans = ["network", "db", "app"].map((name) => ({ name, dependsOn: [] }));
  const roots = new Map([["db", { former: { users: ["app"], uses: ["network"] } }]]);
  expect(withRemovalOrder(plans, roots)).toEqual([
    { name: "app", dependsOn: [] },
    { name: "db", dependsOn: ["app"] },
    { name: "network", dependsOn: ["db"] },
  ]);
});
