import { type AnalyzedModule, elementsOf, type SourceFile } from "@landform/analysis";
import type { Module } from "@landform/config";
import { asString, containsMarked, type Value, withoutMarks } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { appendLineTo, nearestName } from "@landform/hcl";
import { relativePath } from "../../baseline/baseline-file.js";
import { writtenAt } from "../../context/extra-files.js";
import type { LintContext } from "../../context/lint-context.js";
import { runsOf } from "../../context/runs.js";
import type { Check, Rule } from "../../rule.js";
import { hasSecretFormat } from "../../secrets/secret-formats.js";
import { argumentsIn, topBlocks } from "../../syntax.js";
import { usedNames } from "../declarations/used-names.js";

export const unmarkedSecret: Rule = {
  id: "landform_unmarked_secret",
  summary: "Secret that is not marked sensitive",
  description:
    "A variable file or a unit gives a password, token or private key to a variable that is not `sensitive`, so nothing keeps it out of plans, outputs and logs. The rule knows private keys, URLs with a password, and the tokens of GitHub, GitLab, Slack, Stripe and HCP Terraform.",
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
  return function* (module, context) {
    const runs = runsOf(module, context);
    const used = usedNames(module, context);
    for (const block of topBlocks(module, "variable", 1)) {
      const [name = ""] = block.labels;
      const variable = module.root.module.variables.get(name);
      if (variable === undefined || variable.sensitive || variable.ephemeral || !used.has(`var.${name}`)) continue;
      // `sensitive = false` says that the value is no secret.
      if (argumentsIn([block], "sensitive").length > 0) continue;
      const [place] = runs.flatMap(({ environment }) =>
        (environment.values.get(name) ?? []).flatMap(({ value, range }) =>
          range && hasSecret(name, value, matchNames) ? writtenAt(range, environment) : [],
        ),
      );
      if (place === undefined) continue;
      const edits = block.body.kind === "native" ? [appendLineTo(block, "sensitive = true")] : [];
      yield {
        // The snippet of the variable file would show the secret.
        range: block.headerRange,
        detail: `Line ${place.start.line} of ${relativePath(module.directory, place.filename)} gives var.${name} what looks like a secret. Add sensitive = true to keep it out of plans and logs.`,
        fix: edits.length > 0 ? { title: "Mark the variable as sensitive", edits, isSafe: false } : undefined,
      };
    }
  };
}

/** Whether a snippet must hide these lines of a file that gives the module values. */
export function mayShowSecret(
  module: AnalyzedModule,
  context: LintContext,
  file: SourceFile,
  first: number,
  last: number,
): boolean {
  const lines = linesByFile(module)(context).get(file.path) ?? [];
  const shown = lines.filter(({ range }) => range.start.line <= last && range.end.line >= first);
  // Nothing is known of a line that gives no value.
  return shown.length === 0 || file.syntaxProblems.length > 0 || shown.some(({ isSecret }) => isSecret);
}

/** The names and values that the environments write, by file. They are collected once for all snippets. */
const linesByFile = memoize((module: AnalyzedModule) =>
  memoize((context: LintContext) => {
    const written = runsOf(module, context).flatMap(({ environment, module: { root } }) =>
      [...environment.values].flatMap(([name, all]) =>
        all.flatMap(({ value, nameRange, range }) => {
          const isSecret = mayBeSecret(name, value, root.module.variables);
          return [nameRange, range].flatMap((each) => (each ? { range: writtenAt(each, environment), isSecret } : []));
        }),
      ),
    );
    return Map.groupBy(written, ({ range }) => range.filename);
  }),
);

/** A misspelled name counts as the variable that it is close to. An unknown value may be a word whose quotes are missing. */
function mayBeSecret(name: string, value: Value, variables: Module["variables"]): boolean {
  const variable = variables.get(nearestName(name, variables) ?? name);
  if (value.kind === "unknown" || containsMarked(value) || variable?.sensitive || variable?.ephemeral) return true;
  return alwaysHiddenName.test(variable?.name ?? name) || hasSecret(name, value, true);
}

/** Hiding a line does no harm, so snippets also hide these names, whatever the type of their value. */
const alwaysHiddenName = /(?:password|passphrase|secret)$/i;

const secretName =
  /(?:^|[_-])(?:password|passwd|passphrase|token|(?:client|app|api|jwt|webhook)_?secret|(?:api|private|secret|secret_access)_?key)$/i;

/** Whether `name` ends in `password`, `token` or the like. */
export function isSecretName(name: string): boolean {
  return secretName.test(name);
}

/** `name` is that of the variable, or the key that `value` has in it. */
function hasSecret(name: string, given: Value, matchNames: boolean): boolean {
  const { value } = withoutMarks(given);
  if (value.kind !== "known") return false;
  if (value.type.kind === "string") {
    const text = asString(value);
    return hasSecretFormat(text) || (matchNames && text !== "" && isSecretName(name));
  }
  return (elementsOf(value) ?? []).some(([key, member]) =>
    hasSecret(key.type.kind === "string" ? asString(key) : name, member, matchNames),
  );
}
