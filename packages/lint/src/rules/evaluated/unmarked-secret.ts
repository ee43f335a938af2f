import { type AnalyzedModule, elementsOf, fileInputs, type SourceFile, variablesIn } from "@landform/analysis";
import { asString, type Value } from "@landform/cty";
import { appendLineTo, nearestName } from "@landform/hcl";
import type { Rule } from "../../rule.js";
import { argumentsIn, topBlocks } from "../../syntax.js";
import { usedNames } from "../declarations/used-names.js";

export const unmarkedSecret: Rule = {
  id: "landform_unmarked_secret",
  summary: "Secret that is not marked sensitive",
  description:
    "A variable file gives a password, token or private key to a variable that is not `sensitive`, so nothing keeps it out of plans, outputs and logs. A secret is recognized by the end of its name, or by a well-known format.",
  isDefault: true,
  example: {
    "main.tf": `variable "db_password" {\n  type = string\n}\n\noutput "url" {\n  value = "postgres://app:\${var.db_password}@db"\n}\n`,
    "terraform.tfvars": `db_password = "correct-horse"\n`,
  },
  *check(module) {
    for (const block of topBlocks(module, "variable", 1)) {
      const [name = ""] = block.labels;
      const variable = module.root.module.variables.get(name);
      if (variable === undefined || variable.sensitive || variable.ephemeral || !usedNames(module).has(`var.${name}`))
        continue;
      const file = module.variableFiles.find((each) => hasSecret(name, fileInputs([each])(name)));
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
  },
};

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
      /(?:password|passphrase|secret)$/i.test(variable?.name ?? name) ||
      hasSecret(name, value)
    );
  };
  return shown.length === 0 || file.syntaxProblems.length > 0 || shown.some(({ name }) => isSecret(name));
}

const secretName =
  /(?:^|[_-])(?:password|passwd|passphrase|(?<!creation_)token|(?:client|app|api|jwt|webhook)_?secret|(?:api|private|secret|secret_access)_?key)$/i;
/** A switch, a placeholder, or the address or path of a secret. */
const notSecret = /^(?:$|true$|false$|arn:|projects\/|https?:\/\/|[~.]*\/|<)|\s|\.(?:pem|key|json|txt)$/;
const secretFormat =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----|\b(?:gh[pousr]_\w{36}|github_pat_\w{22}|glpat-[\w-]{20}|xox[abprs]-[\w-]{10}|[sr]k_live_\w{16})|\.atlasv1\.\w{20}|:\/\/[^\s/:@]*:[^\s/@$]+@/;

function hasSecret(name: string, value: Value | undefined): boolean {
  if (value?.kind !== "known") return false;
  if (value.type.kind === "string") {
    const text = asString(value);
    return secretFormat.test(text) || (secretName.test(name) && !notSecret.test(text));
  }
  const members = elementsOf(value) ?? [];
  return members.some(([key, member]) => hasSecret(key.type.kind === "string" ? asString(key) : name, member));
}
