import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

describe("addresses that start with a word of the language", () => {
  it.each([
    { argv: ["taint", "count.x"], says: '"count" is a reserved word' },
    { argv: ["untaint", "self.x"], says: '"self" is a reserved word' },
    { argv: ["taint", "module.x"], says: "The address ends at a module." },
    { argv: ["state", "show", "var.x"], says: "Error parsing instance address: var.x" },
  ])("are no resources in Terraform: $argv", async ({ argv, says }) => {
    const { code, stderr } = await sandbox({ "main.tf": "" }).run(argv, { dialect: "terraform" });
    expect(stderr.replaceAll(/\n│ /g, " ")).toContain(says);
    expect(code).toBe(1);
  });
});
