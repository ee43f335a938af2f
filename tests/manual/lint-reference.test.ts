import path from "node:path";
import { type Rule, rules } from "@landform/lint";
import { expect, it } from "vitest";
import { read, repository } from "./repository.js";

const page = "docs/reference/lint-rules.md";
const marker = "<!-- The rest is generated from the rules by `npm run docs:lint`. -->";

it("docs/reference/lint-rules.md has the current rules (`npm run docs:lint` updates it)", async () => {
  const [introduction = ""] = read(page).split(marker);
  const text = `${introduction}${[marker, ...rules.map(entry)].join("\n\n")}\n`;
  await expect(text).toMatchFileSnapshot(path.join(repository, page));
});

function entry({ id, summary, description, isDefault, example, options = {} }: Rule): string {
  const explanation = `**${summary}**${isDefault ? "" : " (off by default)"}. ${description}`;
  const items = Object.entries(options).map(([names, text]) => `- ${names.replace(/\w+/g, "`$&`")}: ${text}`);
  // The rules of tflint and OpenTofu are simple enough without an example.
  const blocks = id.startsWith("landform_") ? codeBlocksOf(example) : [];
  return [`### ${id}`, explanation, ...blocks, items.join("\n")].filter(Boolean).join("\n\n");
}

function codeBlocksOf(example: Rule["example"]): string[] {
  const files =
    typeof example === "string"
      ? [example]
      : Object.entries(example).map(([name, text]) => `# ${name}\n${text.trim()}`);
  return files.map((text) => `\`\`\`hcl\n${text.trim()}\n\`\`\``);
}
