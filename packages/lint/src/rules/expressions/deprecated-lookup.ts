import type { Rule } from "../../rule.js";
import { expressionsInFile, isTerm, nativeFiles } from "../../syntax.js";
import { replaceAround } from "./replace-around.js";

export const deprecatedLookup: Rule = {
  id: "terraform_deprecated_lookup",
  summary: "Lookup without a default",
  description: "`lookup(map, key)` fails for a missing key, just as `map[key]` does. `-fix` writes the latter.",
  isDefault: true,
  example: `output "size" {\n  value = lookup({ prod = 3 }, "prod")\n}\n`,
  *check(module) {
    for (const call of nativeFiles(module).flatMap(expressionsInFile)) {
      if (call.kind !== "call" || call.name !== "lookup" || call.expandLast) continue;
      const [map, key, fallback] = call.args;
      if (map === undefined || key === undefined || fallback !== undefined) continue;
      const edits = replaceAround(call.range, [map.range, key.range], isTerm(map) ? ["", "[", "]"] : ["(", ")[", "]"]);
      yield {
        range: call.range,
        detail: "Write map[key], or add a default as the third argument if the key can be missing.",
        fix: { title: "Use square brackets", edits, isSafe: true },
      };
    }
  },
};
