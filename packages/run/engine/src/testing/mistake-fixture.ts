import { parseInputs, parseVariablesFile, type RawInput } from "@landform/config";
import { DiagnosticList, plain, renderDiagnostic, withoutRepeats } from "@landform/diagnostics";
import { attr, block, createProvider, defineProvider, defineResource, noneOf } from "@landform/provider-sdk";
import type { OperationContext } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, type Files, planRequest, terraform } from "./engine-fixture.js";
import { TestCloud } from "./test-provider.js";

export const badRange = "10.9.0.0/99";

const cidr = attr.string({ optional: true, validate: noneOf(badRange) });
const network = defineResource({
  type: "test_network",
  schema: { cidr, id: attr.string({ computed: true }), route: block.list({ cidr }), peer: block.set({ cidr }) },
  create: ({ planned }) => ({ ...planned, id: "n" }),
  read: ({ prior }) => prior,
  update: ({ planned }) => ({ ...planned, id: "n" }),
  delete: () => {},
});

interface Options {
  readonly texts?: Readonly<Record<string, RawInput>>;
  readonly context?: Partial<OperationContext>;
  readonly applies?: boolean;
}

/** The errors of a plan, each once, and the paragraph about its inputs that ends each. */
export async function errorsOf(files: Files, { texts = {}, context: more, applies }: Options = {}) {
  const bytesOf = (name: string) => new TextEncoder().encode(files[name.replace(/^\.\//, "")]);
  const provider = createProvider(defineProvider({ name: "test", version: "1.0.0", schema: {}, resources: [network] }));
  const context: OperationContext = {
    ...(await contextFor(files, new TestCloud(), terraform)),
    providers: { get: () => provider },
    functionAccess: {
      files: {
        read: bytesOf,
        kindOf: () => "file",
        list: () => [],
        workingDirectory: () => "/project",
        homeDirectory: () => undefined,
      },
    },
    ...more,
  };
  const diags = new DiagnosticList();
  const inFiles = Object.keys(files)
    .filter((name) => name.includes(".tfvars"))
    .flatMap((name) => [...parseVariablesFile(bytesOf(name), name, diags)]);
  const variables = parseInputs(
    new Map([...inFiles, ...Object.entries(texts)]),
    context.config.module.variables,
    diags,
  );
  const planned = await plan(context, { ...planRequest, variables });
  const applied = applies && planned.value && (await apply(context, { plan: planned.value, variables: new Map() }));
  const errors = withoutRepeats([...diags.items, ...(applied || planned).diagnostics]);
  const paragraphs = errors.map(({ inputs }) => {
    const bare = { severity: "error", summary: "", detail: "", ...(inputs && { inputs }) } as const;
    const text = renderDiagnostic(bare, { sources: { source: () => undefined }, style: plain, width: 0 });
    return text.replace("Error:", "").trim();
  });
  return { errors, paragraphs };
}
