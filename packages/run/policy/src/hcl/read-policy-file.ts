import { asMap, asString, mapOf, string } from "@landform/cty";
import { type DiagnosticSink, hasErrors } from "@landform/diagnostics";
import { type Attribute, type Block, contentOf, justAttributes, parseConfig } from "@landform/hcl";
import { checkConstraint, checkSettings, constantOf, declare, problem, schemaOf } from "./decode.js";
import { readInput } from "./inputs.js";
import { indexLoops } from "./loop-joins.js";
import { readOperations } from "./operations.js";
import type { Input, Local, NamedText, Place, PolicyBlock, PolicyFile, RequiredProvider, Rule } from "./policy-set.js";

const fileSchema = schemaOf([], {
  policy: [],
  input: ["name"],
  locals: [],
  resource_policy: ["type", "name"],
  provider_policy: ["type", "name"],
  module_policy: ["source", "name"],
});
const settingsSchema = schemaOf([], { required_providers: [], terraform_config: [], plugins: [] });
const otherPolicySchema = schemaOf(["enforcement_level", "filter"], { locals: [], enforce: [] });
const resourcePolicySchema = schemaOf(["enforcement_level", "filter", "operations"], { locals: [], enforce: [] });
const ruleSchema = schemaOf(["error_message", "info_message"], {}, ["condition"]);

/** Check what one file shows by itself. It may have many `policy` blocks, so that files can be joined into one text. */
export function readPolicyFile({ filename, text }: NamedText, diags: DiagnosticSink): PolicyFile {
  const policies: PolicyBlock[] = [];
  const locals = new Map<string, Local>();
  const inputs = new Map<string, Input>();
  const requiredProviders: RequiredProvider[] = [];
  const file: PolicyFile = { policies, locals, inputs, requiredProviders };
  const { value: body, diagnostics } = parseConfig(text, filename);
  for (const diagnostic of diagnostics) diags.add(diagnostic);
  if (hasErrors(diagnostics)) return file;
  const byName = new Map<string, PolicyBlock>();
  for (const block of contentOf(body, fileSchema, diags).blocks) {
    if (block.type === "policy") {
      requiredProviders.push(...readSettings(block, diags));
    } else if (block.type === "locals") {
      readLocals(block, { file }, locals, diags);
    } else if (block.type === "input") {
      const input = readInput(block, diags);
      if (input !== undefined) declare(inputs, "input", input.name, input, diags);
    } else {
      const policy = readPolicy(block, file, diags);
      declare(byName, "policy", fullName(policy), policy, diags);
      policies.push(policy);
    }
  }
  return file;
}

export function fullName({ kind, target, name }: PolicyBlock): string {
  return `${kind}_policy.${target}.${name}`;
}

function readSettings(settings: Block, diags: DiagnosticSink): readonly RequiredProvider[] {
  return contentOf(settings.body, settingsSchema, diags).blocks.flatMap((block) => {
    if (block.type === "required_providers") {
      return [...justAttributes(block.body, diags).values()].flatMap((each) => readRequiredProvider(each, diags) ?? []);
    }
    checkSettings(block, diags);
    return [];
  });
}

function readRequiredProvider(attribute: Attribute, diags: DiagnosticSink): RequiredProvider | undefined {
  const { name, range } = attribute;
  const value = constantOf(attribute, mapOf(string), diags);
  if (value === undefined) return undefined;
  const entries = [...asMap(value)].filter(([, each]) => each.kind === "known");
  const { source, version, ...others } = Object.fromEntries(entries.map(([key, each]) => [key, asString(each)]));
  if (source === undefined || !/^([^/\s]+\/)?[\w-]+\/[\w-]+$/.test(source) || Object.keys(others).length > 0) {
    const detail = 'A required provider has a "source", such as "hashicorp/aws", and may have a "version".';
    diags.add(problem("Invalid required provider", detail, range));
    return undefined;
  }
  if (version !== undefined) checkConstraint(version, range, diags);
  return { name, source, version, range };
}

function readLocals(block: Block, place: Place, locals: Map<string, Local>, diags: DiagnosticSink): void {
  for (const { name, nameRange, expression } of justAttributes(block.body, diags).values()) {
    indexLoops(expression);
    declare(locals, "local value", name, { name, range: nameRange, expression, place }, diags);
  }
}

function readPolicy(block: Block, file: PolicyFile, diags: DiagnosticSink): PolicyBlock {
  const kind = (["provider", "module"] as const).find((each) => block.type === `${each}_policy`) ?? "resource";
  const schema = kind === "resource" ? resourcePolicySchema : otherPolicySchema;
  const { attributes, blocks } = contentOf(block.body, schema, diags);
  const [target = "", name = ""] = block.labels;
  const locals = new Map<string, Local>();
  const enforced = blocks.filter(({ type }) => type === "enforce");
  const policy: PolicyBlock = {
    file,
    kind,
    target,
    name,
    range: block.headerRange,
    level: attributes.get("enforcement_level")?.expression,
    filter: attributes.get("filter")?.expression,
    operations: readOperations(attributes.get("operations"), diags),
    locals,
    rules: enforced.flatMap((each) => readRule(each, diags) ?? []),
  };
  if (policy.filter !== undefined) indexLoops(policy.filter);
  // The language's manual allows one such block, but published policies have several.
  for (const each of blocks) if (each.type === "locals") readLocals(each, { file, policy }, locals, diags);
  if (target === "" || name === "") {
    diags.add(problem("Empty policy label", 'Name what the policy judges, or "*", and then the policy.', policy.range));
  }
  if (enforced.length === 0) {
    diags.add(problem("Missing enforce block", "A policy needs an enforce block with a condition.", policy.range));
  }
  return policy;
}

function readRule(block: Block, diags: DiagnosticSink): Rule | undefined {
  const { attributes } = contentOf(block.body, ruleSchema, diags);
  const condition = attributes.get("condition")?.expression;
  if (condition === undefined) return undefined;
  indexLoops(condition);
  return {
    condition,
    errorMessage: attributes.get("error_message")?.expression,
    infoMessage: attributes.get("info_message")?.expression,
  };
}
