import { expect, test } from "vitest";
import { valueOfData } from "../../testing/value-of-data.js";
import { placeFacts } from "./place-settings.js";

test.for([
  ["/home/ci", "~/.kube/config", "/home/ci/.kube/config", true],
  ["/", "~/.kube/config", "/.kube/config", true],
  ["C:\\Users\\ci", "~/.kube/config", "C:\\Users\\ci\\.kube\\config", true],
  ["/home/ci", "~/.kube/blue", "/home/ci/.kube/green", false],
  ["/home/ci", "~/.kube/config", "/home/ops/.kube/config", false],
  ["/home/ci", "~2/config", "/home/ci2/config", false],
  ["/home/ci", "/a~/config", "/a/home/ci/config", false],
  [undefined, "~/config", "/config", false],
])("with the home directory %s, whether %s and %s are one file", ([home, one, other, want]) => {
  const [first, second] = [one, other].map((file) => placeFacts(valueOfData({ config_path: file }), home).join());
  expect(first === second).toBe(want);
});
