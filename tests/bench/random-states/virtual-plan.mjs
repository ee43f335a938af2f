// The engine's real plan, with an in-process provider that stands for hashicorp/aws.
import { loadConfig } from "@landform/config";
import { emptyObjectValue } from "@landform/cty";
import { languageOf } from "@landform/dialect";
import { plan } from "@landform/engine";
import { functionTable } from "@landform/lang";
import { attr, createProvider, defineDataSource, defineProvider, defineResource } from "@landform/provider-sdk";
import { readStateFile } from "@landform/state";
import { inVirtualTime } from "../../support/virtual-time.mjs";

const registryHost = "registry.terraform.io";
const dialect = { name: "terraform", productName: "Terraform", version: "1.15.5", registryHost };
const encode = (text) => new TextEncoder().encode(text);
const providerOf = (type) => type.split("_")[0];

/**
 * Plan `blocks`, whose objects all exist, in virtual time. A block has a `type` and a `count`, and may have the types that
 * it `needs`, `isData`, `isNew`, an `alias` and further `code`. `call(kind, block, id)` stands for each read, plan and
 * import. It resolves to "gone", "failed" or nothing.
 */
export async function virtualPlan(input) {
  return inVirtualTime(await preparePlan(input));
}

/** The result starts the plan, on a clock that the caller has made virtual. */
export async function preparePlan({ blocks, code = "", call, context }) {
  const priorState = readStateFile(encode(stateTextOf(blocks)), dialect).value.state;
  const operation = {
    config: await configOf(blocks.map(codeOf).join("") + code),
    providers: { get: ({ type }) => providerWith(type, blocks, call) },
    dialect,
    workspace: "default",
    directories: { cwd: "/project", root: "." },
    parallelism: 10,
    wideReads: { providers: new Set([`${registryHost}/hashicorp/aws`]) },
    ...context,
  };
  const backend = { type: "local", config: emptyObjectValue, workspace: "default" };
  const selection = { targets: [], excludes: [], forceReplace: [] };
  const request = { mode: "normal", priorState, variables: new Map(), refresh: true, backend, ...selection };
  return async () => ({ ...(await plan(operation, request)), seconds: performance.now() / 1000 });
}

/** A block's `suffix` is a template that must give no text. */
export function codeOf({ type, count, needs = [], isData, alias, suffix = "", code = "" }) {
  return `${isData ? "data" : "resource"} "${type}" "all" {
  count      = ${count}
  name       = "${type} \${count.index}${suffix}"
  depends_on = [${needs.map((need) => `${need}.all`).join(", ")}]
  ${alias === undefined ? "" : `provider = ${providerOf(type)}.${alias}`}
  ${code}
}
`;
}

async function configOf(code) {
  const { value, diagnostics } = await loadConfig(".", {
    dialect,
    files: {
      list: async () => ["main.tf"],
      read: async (name) => (name.endsWith("main.tf") ? encode(code) : undefined),
    },
    functions: functionTable({ dialect: languageOf(dialect), baseDirectory: "." }),
  });
  if (diagnostics.length > 0) throw new Error(diagnostics[0].detail);
  return value.root;
}

export function stateTextOf(blocks, { namespace = `${registryHost}/hashicorp`, outputs = {} } = {}) {
  const resources = blocks
    .filter(({ isData, isNew }) => !isData && !isNew)
    .map(({ type, count, alias }) => ({
      mode: "managed",
      type,
      name: "all",
      provider: `provider["${namespace}/${providerOf(type)}"]${alias === undefined ? "" : `.${alias}`}`,
      instances: Array.from({ length: count }, (_, at) => ({ index_key: at, attributes: { name: `${type} ${at}` } })),
    }));
  return JSON.stringify({
    version: 4,
    terraform_version: dialect.version,
    serial: 1,
    lineage: "virtual",
    outputs,
    resources,
  });
}

export function providerWith(name, blocks, call) {
  const schema = { name: attr.string({ required: true }) };
  async function answer(kind, block, object, error) {
    const outcome = await call(kind, block, object.name);
    if (outcome === "failed") error("Refused", `${kind} ${object.name}`);
    return outcome === "gone" ? undefined : object;
  }
  const resourceOf = (block) =>
    defineResource({
      type: block.type,
      schema,
      create: ({ planned }) => planned,
      read: ({ prior, error }) => answer("read", block, prior, error),
      import: ({ id, error }) => answer("import", block, { name: id }, error),
      plan: ({ planned, error }) => answer("plan", block, planned, error),
      update: "stateOnly",
      delete() {},
    });
  const dataSourceOf = (block) =>
    defineDataSource({ type: block.type, schema, read: ({ config, error }) => answer("read", block, config, error) });
  const own = blocks.filter(({ type }) => providerOf(type) === name);
  const optionalNumber = attr.number({ optional: true });
  return createProvider(
    defineProvider({
      name,
      version: "5.100.0",
      schema: {
        profile: attr.string({ optional: true }),
        max_retries: optionalNumber,
        token_bucket_rate_limiter_capacity: optionalNumber,
      },
      resources: own.filter(({ isData }) => !isData).map(resourceOf),
      dataSources: own.filter(({ isData }) => isData).map(dataSourceOf),
    }),
  );
}
