import { expect, it } from "vitest";
import { lastDeliveryOf } from "./webhooks.js";

it.each([
  ["status 204", true],
  ["status 302", false],
  ["status 500", false],
  ["no answer: the connection was refused", false],
  ["sent to 12 of 12 recipients", true],
  ["sent to 1 of 1 remaining recipients", true],
  ["sent to 1 of 12 recipients", false],
  ["sent to 1 of 2 recipients, and 1 deferred", false],
  ["not sent: the mail server refused the message (status 550)", false],
])("%s is a delivery: %s", (result, isDelivered) => {
  const at = new Date("2026-01-02T03:04:05.678Z");
  expect(lastDeliveryOf({ lastDelivery: `${at.toISOString()}: ${result}` })).toEqual({ at, result, isDelivered });
});
