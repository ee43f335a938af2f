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
export async function virtualPlan({ blocks, code = "", call, context }) {
  const priorState = stateOf(blocks);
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
  return inVirtualTime(async () => ({ ...(await plan(operation, request)), seconds: performance.now() / 1000 }));
}

function codeOf({ type, count, needs = [], isData, alias, code = "" }) {
  return `${isData ? "data" : "resource"} "${type}" "all" {
  count      = ${count}
  name       = "${type} \${count.index}"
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

function stateOf(blocks) {
  const resources = blocks
    .filter(({ isData, isNew }) => !isData && !isNew)
    .map(({ type, count, alias }) => ({
      mode: "managed",
      type,
      name: "all",
      provider: `provider["${registryHost}/hashicorp/${providerOf(type)}"]${alias === undefined ? "" : `.${alias}`}`,
      instances: Array.from({ length: count }, (_, at) => ({ index_key: at, attributes: { name: `${type} ${at}` } })),
    }));
  const file = { version: 4, terraform_version: dialect.version, serial: 1, lineage: "virtual", resources };
  return readStateFile(encode(JSON.stringify(file)), dialect).value.state;
}

function providerWith(name, blocks, call) {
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
      schema: { max_retries: optionalNumber, token_bucket_rate_limiter_capacity: optionalNumber },
      resources: own.filter(({ isData }) => !isData).map(resourceOf),
      dataSources: own.filter(({ isData }) => isData).map(dataSourceOf),
    }),
  );
}
