import { expect, it } from "vitest";
import { escapeRegExp } from "./escape-regexp.js";

const characters = [...Array.from({ length: 128 }, (_, code) => String.fromCharCode(code)), "é", "日"];

it.each(["", "u", "v"])("matches only the text itself, with the flags %j", (flags) => {
  for (const character of characters) {
    for (const source of [escapeRegExp(character), `[${escapeRegExp(character.repeat(2))}]`]) {
      const pattern = new RegExp(`^${source}$`, flags);
      expect(characters.filter((each) => pattern.test(each))).toEqual([character]);
    }
  }
  expect(new RegExp(`^${escapeRegExp("iam-role (v1.2)+[😀]$")}$`, flags).test("iam-role (v1.2)+[😀]$")).toBe(true);
});
