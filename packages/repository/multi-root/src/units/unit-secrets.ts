import { parseVariablesFile } from "@landform/config";
import { containsMark, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate } from "@landform/hcl";
import { textsIn } from "@landform/plan";
import { type GeneratedFile, membersOf, type Unit, type UnitSettings } from "@landform/terragrunt";
import type { RootLink } from "../roots-plan.js";
import { linkForSecretVariable } from "../secrets/received-secrets.js";
import { hasPlainKeys, secretParts } from "../secrets/secret-parts.js";

/**
 * Find the variables that receive a secret, and the dependencies that have one. The results name no source root, because a
 * value may combine the outputs of several units.
 */
export function linksForSecretInputs(unit: Unit): RootLink[] {
  const inputs = [...(unit.inputs ?? [])].flatMap(([name, value]) => (containsMark(value, "sensitive") ? name : []));
  const texts = secretsInSettings(unit);
  const assigned = texts.length > 0 && unit.settings ? assignmentsIn(unit.settings) : [];
  const others = assigned.flatMap(([name, text]) => (texts.some((secret) => text.includes(secret)) ? name : []));
  const variables = [...new Set([...inputs, ...others])].map((variable) => {
    const input = unit.inputs?.get(variable);
    return linkForSecretVariable(variable, input !== undefined && hasPlainKeys(input));
  });
  return [...variables, ...unit.secrets.flatMap(dependencyLinks)];
}

/** A unit's secrets are the outputs of each dependency, as an object, and what its functions have decrypted or computed. */
function dependencyLinks(secret: Value): readonly RootLink[] {
  if (containsMark(secret, "decrypted")) return [];
  const outputs = [...(membersOf(secret) ?? [])];
  const secretOutputs = outputs.flatMap(([name, value]) => (containsMark(value, "sensitive") ? name : []));
  return secretOutputs.length === 0 ? [] : [{ kind: "dependency", root: "", secretOutputs }];
}

/**
 * The secret texts that appear in `extra_arguments` or generated files. Those are plain strings, which cannot carry a
 * sensitive mark.
 */
export function secretsInSettings({ settings, secrets }: Unit): readonly string[] {
  if (settings === undefined || secrets.length === 0) return [];
  const written = [
    ...settings.extraArguments.flatMap(({ args, env }) => [...args, ...Object.values(env)]),
    ...settings.generated.map(({ text }) => text),
  ];
  const texts = secrets.flatMap(secretParts).flatMap(textsIn);
  return texts.filter((text) => text !== "" && written.some((each) => each.includes(text)));
}

/** A variable's name, and one string that is part of its value. */
type Assignment = readonly [string, string];

/** The values that `-var` arguments, `TF_VAR_` variables and generated variable files give to variables. */
function assignmentsIn({ extraArguments, generated }: UnitSettings): readonly Assignment[] {
  const matching = (word: string, pattern: RegExp): readonly Assignment[] => {
    const [, name, text = ""] = pattern.exec(word) ?? [];
    return name === undefined ? [] : [[name, text]];
  };
  return [
    ...extraArguments.flatMap(({ args, env }) => [
      ...args.flatMap((word) => matching(word, /^(?:--?var=)?(\w[\w-]*)=(.*)$/s)),
      ...Object.entries(env).flatMap((pair) => matching(pair.join("="), /^TF_VAR_([^=]+)=(.*)$/s)),
    ]),
    ...generated.filter(({ path }) => /\.tfvars(?:\.json)?$/.test(path)).flatMap(assignmentsInFile),
  ];
}

/** The assignments in a generated variable file. Errors are ignored here, because the plan reports them. */
function assignmentsInFile({ path, text }: GeneratedFile): readonly Assignment[] {
  const ignored = new DiagnosticList();
  return [...parseVariablesFile(Buffer.from(text), path, ignored, new Map())].flatMap(([name, input]) => {
    const texts = input.kind === "expression" ? textsIn(evaluate(input.expression, undefined, ignored)) : [];
    return texts.map((each): Assignment => [name, each]);
  });
}
