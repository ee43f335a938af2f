import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { read } from "../../manual/repository.js";
import { codeServer } from "../../support/vscode.js";

interface Grammar {
  tokenizeLine(line: string, stack: unknown): { tokens: Token[]; ruleStack: unknown };
}

interface Token {
  readonly startIndex: number;
  readonly endIndex: number;
  readonly scopes: readonly string[];
}

describe.skipIf(codeServer === undefined)("the grammar, in VS Code's tokenizer (needs LANDFORM_CODE_SERVER)", () => {
  let grammar: Grammar;

  beforeAll(async () => {
    const require = createRequire(path.join(codeServer ?? "", "../../share/code-server/lib/vscode/package.json"));
    const onigLib = require("vscode-oniguruma");
    await onigLib.loadWASM(readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")));
    const { Registry } = require("vscode-textmate");
    const registry = new Registry({
      onigLib,
      loadGrammar: async () => JSON.parse(read("editors/vscode/grammar.json")),
    });
    grammar = await registry.loadGrammar("source.hcl.landform");
  });

  /** The innermost scope of the last token that is `text`. */
  function scopeOf(source: string, text: string): string | undefined {
    let stack: unknown = null;
    let scope: string | undefined;
    for (const line of source.split("\n")) {
      const { tokens, ruleStack } = grammar.tokenizeLine(line, stack);
      stack = ruleStack;
      scope = tokens.findLast((token) => line.slice(token.startIndex, token.endIndex) === text)?.scopes.at(-1) ?? scope;
    }
    return scope?.replace(/\.hcl$/, "");
  }

  it.each([
    ['resource "a" "b" {', "resource", "keyword.control.block"],
    ['resource "a" "b" {', '"b"', "entity.name.type"],
    ["module web {", "web", "entity.name.type"],
    ["a {\n  lifecycle {\n", "lifecycle", "keyword.control.block"],
    ["locals { größe = 1 }", "größe", "variable.other.property"],
    ["tags = {", "tags", "variable.other.property"],
    ["a = b == c", "b", "variable.other.readwrite"],
    ["a = { for k, v in m : k => v }", "k", "variable.other.readwrite"],
    ["a = [\n  for k in {\n", "for", "keyword.control"],
    ["a = in-1", "in-1", "variable.other.readwrite"],
    ["a = var.true", "true", "variable.other.member"],
    ["a = var.b", "var", "variable.language"],
    ["a = null", "null", "constant.language"],
    ["a = -1.5e3", "1.5e3", "constant.numeric"],
    ["type = list(string)", "string", "support.type"],
    ["a = provider::aws::arn_parse(b)", "provider::aws::arn_parse", "entity.name.function"],
    ['a = "https://b#c"', "https://b#c", "string.quoted.double"],
    ['a = "\\"b"', '\\"', "constant.character.escape"],
    ['a = "$${b}"', "b}", "string.quoted.double"],
    ['a = "${f({ b = "}" }, 2)} c"', "2", "constant.numeric"],
    ['a = "${f({ b = "}" }, 2)} c"', " c", "string.quoted.double"],
    ['a = "${f(\n  1\n)} c"', " c", "string.quoted.double"],
    ['a = "%{~ if b ~}c%{ endif }"', "endif", "keyword.control"],
    ['a = "half\nb = 1', "1", "constant.numeric"],
    ['a = <<-EOT\n  # "b\n  EOT\nc = 1', '  # "b', "string.unquoted.heredoc"],
    ['a = <<-EOT\n  # "b\n  EOT\nc = 1', "1", "constant.numeric"],
    ["a = <<EOT\nEOT2\n${upper(b)}\nEOT", "upper", "entity.name.function"],
    ['a = 1 // "b', '// "b', "comment.line"],
    ["/*\nb {\n*/", "b {", "comment.block"],
  ])("in %j, %j is %s", (source, text, scope) => {
    expect(scopeOf(source, text)).toBe(scope);
  });
});
