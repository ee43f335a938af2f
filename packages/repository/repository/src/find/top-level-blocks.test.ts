import { describe, expect, it } from "vitest";
import { topLevelBlocks } from "./top-level-blocks.js";

const wanted = 'module "m" { source = "./m" }';

function modulesIn(text) {
  return topLevelBlocks(text, /module\b/g)?.map(([start, end]) => text.slice(start, end));
}

describe("topLevelBlocks", () => {
  it.each([
    "",
    "# module x {\n// }\n/* module y { */",
    'locals { a = "}" }',
    'locals { a = "\\"}" }',
    'locals { a = "${ { b = "}" }.b } $${ %%{" }',
    'locals { a = "%{ if true }{%{ endif }" }',
    'locals {\n  a = <<-T\n    } "\nmodule "x" {}\n  T\n}',
    "locals {\r\n  a = <<T\r\nT\r\n  b = 1 < 2 ? 4 / 2 : 0 # }\r\n}",
    'resource a b {\n  module { c = "é" }\n}',
  ])("finds the block after %j", (before) => {
    expect(modulesIn(`${before}\n${wanted}\n`)).toEqual([wanted]);
  });

  it.each([
    "locals {",
    "}",
    "a = 1",
    'locals { a = "\n" }',
    "locals { a = <<T\n}",
    "\xef\xbb\xbf",
    "# a\r",
    `a { b = ${'"${'.repeat(99)}`,
  ])("leaves a file that starts with %j to the parser", (before) => {
    expect(modulesIn(`${before}${wanted}\n`)).toBeUndefined();
  });

  it("leaves UTF-16 to the parser", () => {
    expect(modulesIn(Buffer.from(wanted, "utf16le").toString("latin1"))).toBeUndefined();
  });

  it("only counts the braces after the last block that may be wanted", () => {
    expect(modulesIn(`${wanted}\nlocals { " }`)).toEqual([wanted]);
    expect(modulesIn(`${wanted}\nlocals {`)).toBeUndefined();
  });
});
