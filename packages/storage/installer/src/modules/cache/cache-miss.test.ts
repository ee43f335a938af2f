import { expect, it } from "vitest";
import { loggedName } from "./cache-miss.js";

it.each([
  ["git::https://hunter2@example.com/a/b.git?ref=v1", "example.com/a/b.git at v1"],
  ["git::https://user:hun@ter/2@example.com/a.git", "example.com/a.git"],
  ["git::ssh://git@example.com/a.git?sshkey=hunter2&other=hunter2", "example.com/a.git"],
  ["https://user:hunter2@example.com/hunter2/a.zip?code=hunter2", "a package of example.com"],
  ["direct::https://example.com/v1/object/hunter2", "a package of example.com"],
  ["hunter2", "a package"],
])("%s is logged as %s", (address, want) => {
  expect(loggedName(address)).toBe(want);
});
