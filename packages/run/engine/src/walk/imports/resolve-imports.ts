import { formatAbsResourceInstance } from "@landform/addrs";
import type { ImportConfig } from "@landform/config";
import { moduleAt } from "@landform/config";
import {
  asString,
  containsMark,
  isWhollyKnown,
  objectOf,
  string,
  type Value,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, formatRange, quoted } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type Expression, refuseDamaged } from "@landform/hcl";
import { identityType } from "@landform/state";
import { errorAt } from "../../diagnostics.js";
import { convertArgument, evaluateValue } from "../../evaluate/evaluate-value.js";
import { resourceConfig } from "../../evaluate/resource-config.js";
import type { DeclaredImport } from "../../refactoring/import-targets.js";
import type { ResolvedImport } from "../../refactoring/resolved-import.js";
import type { Run } from "../run.js";
import { importAddress } from "./import-address.js";
import { type ImportRepetition, importRepetitions } from "./import-repetitions.js";

/** Evaluate `import` blocks, each in every instance of its module. By `formatAbsResourceInstance`. */
export function resolveImports(
  imports: readonly DeclaredImport[],
  run: Run,
  diags: DiagnosticSink,
): ReadonlyMap<string, ResolvedImport> {
  const resolved = new Map<string, ResolvedImport>();
  for (const config of imports) {
    for (const data of importRepetitions(config, run, diags)) {
      const found = resolveImport(config, data, run, diags);
      if (found === undefined) continue;
      const name = formatAbsResourceInstance(found.address);
      if (resolved.has(name) && hasFeature(run.context.dialect, "duplicateImportErrors"))
        diags.add(duplicate(name, config));
      else resolved.set(name, found);
    }
  }
  return resolved;
}

function duplicate(name: string, { range }: ImportConfig) {
  const detail = `${name} is also the target of the import block at ${formatRange(range)}. Remove one of the two.`;
  return errorAt(range, `Duplicate import configuration for ${quoted(name)}`, detail);
}

function resolveImport(
  config: ImportConfig,
  data: ImportRepetition,
  run: Run,
  diags: DiagnosticSink,
): ResolvedImport | undefined {
  const address = importAddress(config, data, run, diags);
  const id = config.id && importId(config.id, data, run, diags);
  const identity = importIdentity(config, data, run, diags);
  if (address === undefined || (id === undefined && identity === undefined)) return undefined;
  return {
    ...(isSecretSource(config, data, run) && { concealed: true }),
    address: { ...address, module: [...data.module.address, ...address.module] },
    ...(id === undefined ? {} : { id }),
    ...(identity === undefined ? {} : { identity }),
  };
}

/** The arguments have been evaluated before, so their problems are not reported again. */
function isSecretSource({ id, identity }: ImportConfig, data: ImportRepetition, run: Run): boolean {
  return [id, identity].some((expression) => {
    const value = expression && evaluateValue(expression, run.scopes.in(data.module, data), new DiagnosticList());
    return value !== undefined && ["sensitive", "concealed", "ephemeral"].some((mark) => containsMark(value, mark));
  });
}

/** With `allowUnknown`, one that is not known yet is no mistake. */
export function importId(
  expression: Expression,
  data: ImportRepetition,
  run: Run,
  diags: DiagnosticSink,
  allowUnknown = false,
): string | undefined {
  const value = importValue(expression, "id", data, run, diags, allowUnknown);
  if (value === undefined) return undefined;
  const converted = convertArgument(value, string, expression, diags);
  if (converted === undefined) return undefined;
  const refuse = (detail: string): undefined => {
    diags.add(errorAt(expression.range, "Invalid import id argument", detail));
    return undefined;
  };
  const id = asString(withoutMarks(converted).value);
  if (id !== "" || hasFeature(run.context.dialect, "emptyImportIds")) return id;
  return refuse("The ID is an empty string. Give the ID of the object to import.");
}

/** The block's `identity`, if it has one, as a value of the resource type's identity schema. `allowUnknown` as for `importId`. */
export function importIdentity(
  config: ImportConfig,
  data: ImportRepetition,
  run: Run,
  diags: DiagnosticSink,
  allowUnknown = false,
): Value | undefined {
  const { identity: expression, target } = config;
  const marked = expression && importValue(expression, "identity", data, run, diags, allowUnknown);
  if (expression === undefined || marked === undefined) return undefined;
  const { value } = withoutMarksDeep(marked);
  const module = moduleAt(run.context.config, target.module)?.module;
  const { provider } = (module && resourceConfig(module, target.resource)) ?? config;
  const schema = run.schemas.get(provider)?.identities.get(target.resource.type);
  // A type without an identity is reported when something is to be imported.
  if (schema === undefined) return value;
  const optional = [...schema.attributes].flatMap(([name, { requiredForImport }]) => (requiredForImport ? [] : [name]));
  const type = objectOf(identityType(schema).attributes, new Set(optional));
  return convertArgument(value, type, expression, diags);
}

/** The value of `id` or `identity`: known, not ephemeral, and in OpenTofu nobody's secret. */
function importValue(
  expression: Expression,
  field: "id" | "identity",
  data: ImportRepetition,
  run: Run,
  diags: DiagnosticSink,
  allowUnknown = false,
): Value | undefined {
  const value = evaluateValue(expression, run.scopes.in(data.module, data), diags);
  if (value === undefined || refuseDamaged(value, expression.range, diags)) return undefined;
  const { name } = run.context.dialect;
  const noun = name === "terraform" && field === "id" ? "ID" : field;
  const refuse = (detail: string): undefined => {
    diags.add(errorAt(expression.range, `Invalid import ${field} argument`, detail));
    return undefined;
  };
  if (value.kind === "null") return refuse(`The import ${noun} cannot be null.`);
  if (!isWhollyKnown(value)) {
    if (allowUnknown) return undefined;
    return refuse(
      `"${field}" is not known until apply, but imports happen while planning. Use a value that is known when planning.`,
    );
  }
  // Terraform accepts an ephemeral id, which becomes the object's stored id anyway. It crashes on an ephemeral identity.
  const refusedByTerraform = field === "identity" ? ["ephemeral"] : [];
  for (const mark of hasFeature(run.context.dialect, "sensitiveImportIds")
    ? refusedByTerraform
    : ["sensitive", "ephemeral"]) {
    if (containsMark(value, mark)) return refuse(`The import ${noun} cannot be ${mark}.`);
  }
  return value;
}
