import { addressIn } from "@landform/analysis";
import type { Module } from "@landform/config";
import { type Expression, traversalsIn } from "@landform/hcl";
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
      // Terraform checks a constant key as part of the reference, and refuses one in place of an attribute's name.
      const isBare = isTerm(map) && !(isInResource(map, module.root.module) && traversalsIn(key).length === 0);
      const edits = replaceAround(call.range, [map.range, key.range], isBare ? ["", "[", "]"] : ["(", ")[", "]"]);
      yield {
        range: call.range,
        detail: "Write map[key], or add a default as the third argument if the key can be missing.",
        fix: { title: "Use square brackets", edits, isSafe: true },
      };
    }
  },
};

function isInResource(expression: Expression, { managedResources }: Module): boolean {
  if (expression.kind === "templateWrap") return true;
  if (expression.kind !== "traversal") return false;
  const { traversal } = expression;
  return (
    /^(?:data|ephemeral|module|self)$/.test(traversal.root) || managedResources.has(addressIn(traversal)?.address ?? "")
  );
}
