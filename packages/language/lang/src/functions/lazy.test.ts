import { describe, expect, it } from "vitest";
import { evaluated, filesOf } from "./testing.js";

describe("try and can", () => {
  it.each(
    Object.entries({
      'try([][0], "x")': '"x"',
      'try(later, "x")': "unknown any",
      'try(later.a, "x")': "unknown any",
      'try(secret, "x")': 'sensitive("s3cret")',
      "try({}.a, secret)": 'sensitive("s3cret")',
      "try()": '! Call to function "try" failed: at least one argument is required.',
      'try([][0], tonumber("x"))':
        '! Call to function "try" failed: every argument failed:\n- Invalid index (at test.tf:1,7-10)\n  No element has this key: the collection has no elements.\n- Invalid function argument (at test.tf:1,22-23)\n  Invalid value for "v" parameter: cannot convert "x" to number; write a decimal number such as "12" or "0.5".\n\nAdd a fallback, such as null, as the last argument.',
      "can([][0])": "false",
      "can(1)": "true",
      "can(later)": "unknown bool",
      "can(later.a)": "unknown bool",
      "can()": '! The call to can lacks "expression". It takes 1 argument.',
    }),
  )("%s", (expression, want) => {
    expect(evaluated(expression)).toBe(want);
  });
});

describe("convert", () => {
  it.each(
    Object.entries({
      'convert("1", number)': "1",
      "convert([1], set(string))": 'toset(["1"])',
      'convert("x", number)': '! Invalid value for "value" parameter: a number is required.',
    }),
  )("%s", (expression, want) => {
    expect(evaluated(expression, { dialect: "tofu" })).toBe(want);
  });
});

describe("a release that is only a lower bound", () => {
  const files = filesOf({ inner: "${true || [][0]}", outer: '${try(templatefile("inner", {}), "fallback")}' });
  it.each([
    ["terraform-1.11.4+", "true || [][0]", "true"],
    ["terraform-1.11.4+", "can(true || [][0])", "false"],
    ["terraform-1.11.4+", "[element([1, 2], -1), try(element([1, 2], -1), 0)]", "[2, 0]"],
    ["terraform-1.12.2+", "can(true || [][0])", "true"],
    ["tofu-1.9.1+", 'templatefile("inner", {})', "true"],
    ["tofu-1.9.1+", 'templatefile("outer", {})', '"fallback"'],
  ])("%s computes %s as %s", (dialect, expression, want) => {
    expect(evaluated(expression, { dialect, files })).toBe(want);
  });
});
