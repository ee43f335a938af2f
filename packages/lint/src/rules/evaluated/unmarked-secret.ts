import { type AnalyzedModule, elementsOf, fileInputs, type SourceFile, variablesIn } from "@landform/analysis";
import { asString, type Value } from "@landform/cty";
import { appendLineTo, nearestName } from "@landform/hcl";
import type { Check, Rule } from "../../rule.js";
import { argumentsIn, topBlocks } from "../../syntax.js";
import { usedNames } from "../declarations/used-names.js";

export const unmarkedSecret: Rule = {
  id: "landform_unmarked_secret",
  summary: "Secret that is not marked sensitive",
  description:
    "A variable file gives a password, token or private key to a variable that is not `sensitive`, so nothing keeps it out of plans, outputs and logs. The rule knows private keys, URLs with a password, and the tokens of GitHub, GitLab, Slack, Stripe and HCP Terraform.",
  isDefault: true,
  example: {
    "main.tf": `variable "database_url" {\n  type = string\n}\n\noutput "url" {\n  value = var.database_url\n}\n`,
    "terraform.tfvars": `database_url = "postgres://app:correct-horse@db"\n`,
  },
  options: {
    match_names: "`true` also reports any text under a name that ends in `password`, `token`, `api_key` or the like.",
  },
  configure: (options) => checkWith(options.bool("match_names") ?? false),
  check: checkWith(false),
};

function checkWith(matchNames: boolean): Check {
  return function* (module) {
    for (const block of topBlocks(module, "variable", 1)) {
      const [name = ""] = block.labels;
      const variable = module.root.module.variables.get(name);
      if (variable === undefined || variable.sensitive || variable.ephemeral || !usedNames(module).has(`var.${name}`))
        continue;
      const file = module.variableFiles.find((each) => hasSecret(name, fileInputs([each])(name), matchNames));
      const line = file && variablesIn(file).get(name)?.range.start.line;
      if (file === undefined || argumentsIn([block], "sensitive").length > 0) continue;
      const edits = block.body.kind === "native" ? [appendLineTo(block, "sensitive = true")] : [];
      yield {
        // The snippet of the variable file would show the secret.
        range: block.headerRange,
        detail: `Line ${line} of ${file.path.replace(/.*\//, "")} gives var.${name} what looks like a secret. Add sensitive = true to keep it out of plans and logs.`,
        fix: edits.length > 0 ? { title: "Mark the variable as sensitive", edits, isSafe: false } : undefined,
      };
    }
  };
}

/** Whether a snippet must hide these lines of a variable file. A misspelled name counts as the variable that it is close to. */
export function mayShowSecret({ root }: AnalyzedModule, file: SourceFile, first: number, last: number): boolean {
  const { variables } = root.module;
  const shown = [...variablesIn(file).values()].filter(
    ({ range }) => range.start.line <= last && range.end.line >= first,
  );
  const isSecret = (name: string): boolean => {
    const variable = variables.get(nearestName(name, variables) ?? name);
    const value = fileInputs([file])(name);
    return (
      value?.kind === "unknown" ||
      variable?.sensitive ||
      variable?.ephemeral ||
      alwaysHiddenName.test(variable?.name ?? name) ||
      hasSecret(name, value, true)
    );
  };
  return shown.length === 0 || file.syntaxProblems.length > 0 || shown.some(({ name }) => isSecret(name));
}

/** Hiding a line does no harm, so snippets also hide these names, whatever the type of their value. */
const alwaysHiddenName = /(?:password|passphrase|secret)$/i;

const secretName =
  /(?:^|[_-])(?:password|passwd|passphrase|token|(?:client|app|api|jwt|webhook)_?secret|(?:api|private|secret|secret_access)_?key)$/i;

const secretFormats = Object.values({
  privateKey: /-----BEGIN [A-Z ]*PRIVATE KEY-----/,
  urlWithPassword: /:\/\/[^\s/:@]*:[^\s/@$]+@/,
  gitHub: /\b(?:gh[pousr]_\w{36}|github_pat_\w{22})/,
  gitLab: /\bglpat-[\w-]{20}/,
  slack: /\bxox[abprs]-[\w-]{10}/,
  stripe: /\b[sr]k_live_\w{16}/,
  hcpTerraform: /\.atlasv1\.\w{20}/,
});

/** `name` is that of the variable, or the key that `value` has in it. */
function hasSecret(name: string, value: Value | undefined, matchNames: boolean): boolean {
  if (value?.kind !== "known") return false;
  if (value.type.kind === "string") {
    const text = asString(value);
    return secretFormats.some((format) => format.test(text)) || (matchNames && text !== "" && secretName.test(name));
  }
  return (elementsOf(value) ?? []).some(([key, member]) =>
    hasSecret(key.type.kind === "string" ? asString(key) : name, member, matchNames),
  );
}
