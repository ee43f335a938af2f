import { expect, test } from "vitest";
import { soleNameIn } from "./import-blocks.js";

test.for([
  ["reports", "reports"],
  ["arn:aws:sns:north:1:orders", "orders"],
  ["arn:aws:iam::1:role/deploy", "deploy"],
  ["https://sqs.test/123456789012/orders", "orders"],
  ["http://sqs.test/123456789012/orders", "orders"],
  ["shop/web", undefined],
  ["arn:aws:ecs:north:1:service/shop/web", undefined],
  ["app,arn:aws:sns:north:1:orders", undefined],
  ["https://sqs.test/123456789012/orders/policy", undefined],
  ["app,https://sqs.test/123456789012/orders", undefined],
])("the sole name in %s is %s", ([id, want]) => {
  expect(soleNameIn(id)).toBe(want);
});
