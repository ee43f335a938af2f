import { describe, expect, it } from "vitest";
import { analyzeText, findingsOf } from "../testdata/lint-text.js";
import { rules } from "./index.js";

describe("the example of a rule", () => {
  it.each(rules)("$id loads and has a finding", async (rule) => {
    const { diagnostics } = await analyzeText(rule.example);
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    expect((await findingsOf(rule, rule.example)).map(({ code }) => code)).toContain(rule.id);
  });
});
