import { expect, it } from "vitest";
import { withHelpAsOption } from "./help-command.js";

it.each([
  ["landform", "help", "-help"],
  ["landform", "help help", "-help -help"],
  ["landform.cmd", "-chdir=a help state mv", "-chdir=a -help state mv"],
  ["landform", "workspace new help", "workspace new help"],
  ["landform", "-chdir=help plan", "-chdir=help plan"],
  ["terraform", "help plan", "help plan"],
  ["tofu", "help", "help"],
])("%s %s", (program, line, want) => {
  expect(withHelpAsOption(line.split(" "), program).join(" ")).toBe(want);
});
