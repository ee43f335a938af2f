import { expect, it } from "vitest";
import { isWorkspaceName } from "./current-workspace.js";

it.each(["default", "eu-west_1", "v1.2", ".hidden", "a..b"])("accepts %j as a workspace's name", (name) => {
  expect(isWorkspaceName(name)).toBe(true);
});

it.each(["", ".", "..", "../prod", "a/b", "a\\b", "a b", "a?b", "prod\n"])(
  "refuses %j as a workspace's name",
  (name) => {
    expect(isWorkspaceName(name)).toBe(false);
  },
);
