import { expect, it } from "vitest";
import { withoutExplanations } from "../support/without-explanations.js";

const snippet = "  on main.tf line 1:\n   1: a = b";

it.each([
  {
    output: `\nError: A\n\n${snippet}\n\nWhy.\n\nMore.\n\nWarning: B\n\nWhy.\n`,
    want: `\nError: A\n${snippet}\nWarning: B`,
  },
  { output: "Warning: A\n\nWhy.\n\nApply complete! None.\n", want: "Warning: A\nApply complete! None.\n" },
  { output: "╷\n│ Error: A\n│ \n│ Why.\n╵\nNext\n", want: "╷\n│ Error: A\n╵\nNext\n" },
  { output: "Error: Test assertion failed\n\nMine.\n", want: "Error: Test assertion failed\n\nMine.\n" },
  { output: '{"summary":"A","detail":"a \\"b\\"","range":1}', want: '{"summary":"A","detail":"","range":1}' },
  { output: [{ summary: "A", detail: "Why." }, { detail: 1 }], want: [{ summary: "A" }, { detail: 1 }] },
])("removes only explanations from $output", ({ output, want }) => {
  expect(withoutExplanations(output)).toEqual(want);
});
