import {
  asBool,
  asList,
  asMap,
  asString,
  bool,
  dynamicUnknown,
  emptyObjectValue,
  listOf,
  string,
  type Value,
} from "@landform/cty";
import type { DiagnosticList, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import {
  type Attribute,
  type Block,
  type BodyContent,
  contentOf,
  type Expression,
  evaluate,
  justAttributes,
  parseConfig,
  type Scope,
} from "@landform/hcl";
import { mockCompleter } from "./complete-mocks.js";
import { checkSettings, constantOf, declare, problem, schemaOf } from "./decode.js";
import { dialect, policyFunctions } from "./functions.js";
import { getResources, hasAttributes } from "./get-resources.js";
import { nameIn } from "./names.js";
import { allOperations } from "./operations.js";
import type { NamedText } from "./policy-set.js";
import type { Operation, Subject } from "./subjects.js";

export interface TestFile {
  /** As written. `undefined` stands for all policies. */
  readonly targets: { readonly paths: readonly string[]; readonly range: SourceRange } | undefined;
  readonly inputs: ReadonlyMap<string, Value>;
  readonly mocks: readonly Mock[];
}

interface Mock {
  readonly subject: Subject;
  readonly range: SourceRange;
  readonly expectsFailure: boolean;
  readonly isSkipped: boolean;
  readonly inputs: ReadonlyMap<string, Value>;
}

/** What a reference can name: a local, or the attributes of a mock. */
interface Named {
  readonly range: SourceRange;
  readonly expression: Expression | undefined;
}

const labels = ["type", "name"];
const fileSchema = schemaOf([], {
  policytest: [],
  inputs: [],
  locals: [],
  resource: labels,
  data: labels,
  provider: labels,
  module: ["source", "name"],
});
const settingsSchema = schemaOf(["targets"], { terraform_config: [], plugins: [] });
const dataSchema = schemaOf(["attrs"]);
const otherMockSchema = schemaOf(["attrs", "meta", "expect_failure"], { inputs: [] });
const resourceSchema = schemaOf(["attrs", "meta", "expect_failure", "prior_attrs", "skip"], { inputs: [] });

/** `undefined` if `diags` has an error afterwards. */
export function readTestFile({ filename, text }: NamedText, diags: DiagnosticList): TestFile | undefined {
  const { value: body, diagnostics } = parseConfig(text, filename);
  diags.addAll(diagnostics);
  if (diags.hasErrors) return undefined;
  const { blocks } = contentOf(body, fileSchema, diags);
  const named = new Map<string, Named>();
  const contents = new Map<Block, BodyContent>();
  let targets: TestFile["targets"];
  for (const block of blocks) {
    if (block.type === "policytest") {
      targets = readTargets(block, diags) ?? targets;
    } else if (block.type === "locals") {
      for (const local of justAttributes(block.body, diags).values())
        declare(named, "local value", `local.${local.name}`, local, diags);
    } else if (block.type !== "inputs") {
      const schema = { data: dataSchema, resource: resourceSchema }[block.type] ?? otherMockSchema;
      const content = contentOf(block.body, schema, diags);
      const attrs = content.attributes.get("attrs") ?? content.attributes.get("prior_attrs");
      // Published tests repeat names. Each such mock is a case, and a reference means the first.
      named.getOrInsert(addressOf(block), { range: block.headerRange, expression: attrs?.expression });
      if (block.type !== "data") contents.set(block, content);
    }
  }
  const scope = scopeOf(named, diags);
  const written = [...contents].map(([block, content]) => readMock(block, content, scope, diags));
  const complete = mockCompleter(written.map(({ subject }) => subject));
  const mocks = written.map((mock) => ({ ...mock, subject: complete(mock.subject) }));
  const inputs = inputsIn(blocks, scope, diags);
  return diags.hasErrors ? undefined : { targets, inputs, mocks };
}

function addressOf(block: Block): string {
  return [...(block.type === "resource" ? [] : [block.type]), ...block.labels].join(".");
}

function readTargets(block: Block, diags: DiagnosticSink): TestFile["targets"] {
  const { attributes, blocks } = contentOf(block.body, settingsSchema, diags);
  for (const each of blocks) checkSettings(each, diags);
  const attribute = attributes.get("targets");
  const list = constantOf(attribute, listOf(string), diags);
  const paths =
    list === undefined
      ? []
      : asList(list)
          .filter(({ kind }) => kind === "known")
          .map(asString);
  return attribute === undefined || paths.length === 0 ? undefined : { paths, range: attribute.range };
}

/** Errors in what is referred to go to `diags`, where no `core::try` hides them. */
function scopeOf(named: ReadonlyMap<string, Named>, diags: DiagnosticSink): Scope {
  const values = new Map<Named, Value | "open">();
  const scope: Scope = {
    dialect,
    functions: policyFunctions(getResources(undefined)),
    resolve({ root, steps }) {
      const stepsTaken = root === "data" ? 2 : 1;
      const address = [root, ...steps.slice(0, stepsTaken).map(nameIn)].join(".");
      const found = named.get(address);
      if (found === undefined) return undefined;
      if (!values.has(found)) {
        values.set(found, "open");
        values.set(found, found.expression === undefined ? emptyObjectValue : evaluate(found.expression, scope, diags));
      }
      const value = values.get(found);
      if (value !== undefined && value !== "open") return { value, stepsTaken };
      diags.add(
        problem("Cycle in policy test", `${address} depends on itself. Remove one of the references.`, found.range),
      );
      return { value: dynamicUnknown, stepsTaken };
    },
  };
  return scope;
}

function inputsIn(blocks: readonly Block[], scope: Scope, diags: DiagnosticSink): ReadonlyMap<string, Value> {
  const attributes = blocks.flatMap(({ type, body }) =>
    type === "inputs" ? [...justAttributes(body, diags).values()] : [],
  );
  return new Map(attributes.map(({ name, expression }) => [name, evaluate(expression, scope, diags)]));
}

function readMock(block: Block, { attributes, blocks }: BodyContent, scope: Scope, diags: DiagnosticSink): Mock {
  const isSet = (name: string): boolean => {
    const value = constantOf(attributes.get(name), bool, diags);
    return value !== undefined && asBool(value);
  };
  return {
    subject: subjectOf(block, (name) => objectIn(attributes.get(name), scope, diags), diags),
    range: block.headerRange,
    expectsFailure: isSet("expect_failure"),
    isSkipped: isSet("skip"),
    inputs: inputsIn(blocks, scope, diags),
  };
}

function objectIn(attribute: Attribute | undefined, scope: Scope, diags: DiagnosticSink): Value | undefined {
  if (attribute === undefined) return undefined;
  const value = evaluate(attribute.expression, scope, diags);
  if (hasAttributes(value)) return value;
  if (value.kind === "known")
    diags.add(problem("Invalid mock", `"${attribute.name}" must be an object.`, attribute.range));
  return undefined;
}

function subjectOf(block: Block, objectNamed: (name: string) => Value | undefined, diags: DiagnosticSink): Subject {
  const [type = ""] = block.labels;
  const meta = Object.fromEntries(asMap(objectNamed("meta") ?? emptyObjectValue));
  const common = { address: addressOf(block), meta };
  const attrs = objectNamed("attrs");
  if (block.type === "module") return { ...common, kind: "module", source: type };
  if (block.type === "provider") return { ...common, kind: "provider", type, attrs: attrs ?? emptyObjectValue };
  const priorAttrs = objectNamed("prior_attrs");
  if (attrs === undefined && priorAttrs === undefined) {
    diags.add(problem("Invalid mock", 'A resource needs "attrs", "prior_attrs" or both.', block.headerRange));
  }
  const { operation: written } = meta;
  const operation = allOperations.find((name) => written?.kind === "known" && written.raw === name);
  if (written !== undefined && operation === undefined) {
    diags.add(problem("Invalid mock", 'meta.operation is "create", "update", "delete" or "no-op".', block.headerRange));
  }
  return {
    ...common,
    kind: "resource",
    type,
    attrs,
    priorAttrs,
    operation: operation ?? impliedOperation(attrs, priorAttrs),
  };
}

function impliedOperation(attrs: Value | undefined, priorAttrs: Value | undefined): Operation {
  if (priorAttrs === undefined) return "create";
  return attrs === undefined || [...asMap(attrs).values()].every(({ kind }) => kind === "null") ? "delete" : "update";
}
