import { parseLockInfoJson } from "@landform/state";
import { expect, it } from "vitest";
import { holderText } from "./lock-wait.js";

it.each([
  [
    { Who: "ann@laptop", Operation: "OperationTypeApply", Created: "2026-11-30T15:29:54.12Z" },
    "ann@laptop (apply, since 2026-11-30 15:29:54 UTC)",
  ],
  [{ Who: "ci", Operation: "state-mv" }, "ci (state-mv)"],
  [{ Who: "two\nlines", Operation: "OperationTypeInvalid" }, "two\\nlines"],
  [{}, "another run"],
])("names the holder %j", (lock, want) => {
  expect(holderText(parseLockInfoJson(JSON.stringify(lock)))).toBe(`Waiting for the lock held by ${want}.`);
});
