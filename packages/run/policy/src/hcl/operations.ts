import { asList, listOf, string } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { Attribute } from "@landform/hcl";
import { constantOf, problem } from "./decode.js";
import type { PolicyBlock } from "./policy-set.js";
import type { Operation } from "./subjects.js";

export const allOperations: readonly Operation[] = ["create", "update", "delete", "no-op"];

export function readOperations(attribute: Attribute | undefined, diags: DiagnosticSink): PolicyBlock["operations"] {
  const list = constantOf(attribute, listOf(string), diags);
  if (attribute === undefined || list === undefined) return undefined;
  const { range } = attribute.expression;
  const names = asList(list).flatMap((each) =>
    allOperations.filter((name) => each.kind === "known" && each.raw === name),
  );
  if (names.length < asList(list).length) {
    diags.add(problem("Invalid operations", 'An operation is "create", "update", "delete" or "no-op".', range));
  }
  const other = names.find((name) => name === "create" || name === "no-op");
  if (names.includes("delete") && other !== undefined) {
    const detail = `One policy cannot judge both "delete" and "${other}". Write a policy for each.`;
    diags.add(problem("Invalid operations", detail, range));
  }
  return { names, range };
}

/** The operations that `policy` judges. */
export function operationsOf(policy: PolicyBlock, readsPrior: boolean, diags: DiagnosticSink): readonly Operation[] {
  if (policy.operations === undefined) return readsPrior ? ["create", "update"] : ["create", "update", "no-op"];
  const { names, range } = policy.operations;
  if (names.length === 0) return readsPrior ? ["update", "delete"] : allOperations;
  const withoutPrior = names.find((name) => name === "create" || name === "no-op");
  if (readsPrior && withoutPrior !== undefined) {
    const detail = `This policy reads prior_attrs, which "${withoutPrior}" does not have. List only "update", "delete" or both.`;
    diags.add(problem("Invalid operations", detail, range));
  }
  return names;
}
