import { expect, it } from "vitest";
import { templateLineOf } from "./template-lines.js";

it("tells equal lines apart after a directive has shifted them", () => {
  const rendered = "service:\n  enabled: true\nwebhooks:\n  enabled: true\n";
  const template = `%{ if debug ~}\ndebug: 1\n%{ endif ~}\n${rendered}`;
  expect([2, 4].map((line) => templateLineOf(template, rendered, line)?.line)).toEqual([5, 7]);
});
