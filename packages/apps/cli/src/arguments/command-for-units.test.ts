import { expect, it } from "vitest";
import { commandForUnits } from "./command-for-units.js";

it.each([
  ["apply -destroy -lock=false", [], "destroy -lock=false"],
  ["apply --destroy=T", [], "destroy"],
  ["apply", ["-destroy"], "destroy"],
  ["apply -destroy=false", ["-destroy"], "apply -destroy=false"],
  ["apply -refresh-only", [], "apply -refresh-only"],
  ["plan -destroy", [], "plan -destroy"],
])("%s, after %j from the environment, is %s", (line, preset, want) => {
  const [command, ...args] = line.split(" ");
  const seen = commandForUnits({ command, args }, [...preset, ...args]);
  expect([seen.command, ...seen.args].join(" ")).toBe(want);
});
