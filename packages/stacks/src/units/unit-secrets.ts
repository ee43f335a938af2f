import { parseVariablesFile } from "@landform/config";
import { containsMark, type Value, walkValue } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate } from "@landform/hcl";
import { createSecretMasker, keysOf, markedParts, markedTexts, textsIn } from "@landform/plan";
import { type GeneratedFile, membersOf, type Unit, type UnitSettings } from "@landform/terragrunt";
import { offeredSecrets } from "../received-secrets.js";
import type { RootLink } from "../roots-plan.js";

/** A link for each variable that receives a secret. It may combine the outputs of several units, so it names no root. */
export function secretLinks(unit: Unit): readonly RootLink[] {
  const inputs = [...(unit.inputs ?? [])].flatMap(([name, value]) => (containsMark(value, "sensitive") ? name : []));
  const links = [...new Set([...inputs, ...secretsInSettings(unit).variables])].map((variable): RootLink => {
    const input = unit.inputs?.get(variable);
    const hasPlainKeys = input !== undefined && !hasSecretCollection(input);
    return { kind: "variable", variable, root: "", output: variable, secretOutputs: [variable], hasPlainKeys };
  });
  return links.length === 0 && unit.secrets.length > 0 ? [offeredSecrets] : links;
}

function hasSecretCollection(input: Value): boolean {
  return markedParts(input).some((part) => keysOf(part).length > 0);
}

/** The texts in a unit's inputs and settings that come from sensitive outputs, through whatever functions. */
export function secretTexts(unit: Unit): readonly string[] {
  const inputs = [...(unit.inputs?.values() ?? [])];
  return [...inputs.flatMap(markedTexts), ...secretsInKeys(inputs, unit), ...secretsInSettings(unit).texts];
}

/** A key has no marks of its own, so its text tells whether it comes from a secret. */
function secretsInKeys(inputs: readonly Value[], { secrets }: Unit): readonly string[] {
  if (secrets.length === 0) return [];
  const keys: string[] = [];
  for (const input of inputs.filter((each) => containsMark(each, "sensitive")))
    walkValue(input, (_, part) => {
      keys.push(...(membersOf(part)?.keys() ?? []));
      return true;
    });
  return keys.filter(createSecretMasker(secrets.flatMap(markedTexts)).hasSecret);
}

function secretsInSettings({ settings, secrets }: Unit): Record<"texts" | "variables", readonly string[]> {
  if (settings === undefined || secrets.length === 0) return { texts: [], variables: [] };
  const written = [
    ...settings.extraArguments.flatMap(({ args, env }) => [...args, ...Object.values(env)]),
    ...settings.generated.map(({ text }) => text),
  ];
  const texts = secrets.flatMap(markedTexts).filter((text) => written.some((each) => each.includes(text)));
  const { hasSecret } = createSecretMasker(texts);
  return { texts, variables: assignmentsIn(settings).flatMap(([name, text]) => (hasSecret(text) ? name : [])) };
}

/** The name of a variable, and a text in its value. */
type Assignment = readonly [string, string];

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

/** The plan reports what is wrong with the file. */
function assignmentsInFile({ path, text }: GeneratedFile): readonly Assignment[] {
  const ignored = new DiagnosticList();
  return [...parseVariablesFile(Buffer.from(text), path, ignored, new Map())].flatMap(([name, input]) => {
    const texts = input.kind === "expression" ? textsIn(evaluate(input.expression, undefined, ignored)) : [];
    return texts.map((each): Assignment => [name, each]);
  });
}
