import { type AnalyzedModule, blockAddress, contentOf, nestedType } from "@landform/analysis";
import { isOverrideFile, type Module, type ModuleCall, type ResourceConfig } from "@landform/config";
import type { Attribute, Block, Body } from "@landform/hcl";
import type { Document } from "../workspace/document.js";

/** An argument, and where it stands. */
export interface Site {
  readonly attribute: Attribute;
  /** The top-level block. */
  readonly top: Block;
  /** The blocks between that and the argument, outermost first. */
  readonly nested: readonly Block[];
}

const evaluatedBlocks = new Set([
  "locals",
  "output",
  "variable",
  "resource",
  "data",
  "ephemeral",
  "module",
  "provider",
  "check",
  "import",
]);

/** Where the values of these arguments would be, there are addresses, keywords or types. */
const staticArguments: Readonly<Record<string, readonly string[]>> = {
  resource: ["depends_on", "provider"],
  data: ["depends_on", "provider"],
  ephemeral: ["depends_on", "provider"],
  module: ["depends_on", "providers"],
  output: ["depends_on", "type"],
  variable: ["default", "type"],
  import: ["provider", "to"],
  lifecycle: ["ignore_changes", "replace_triggered_by"],
  dynamic: ["iterator"],
};

/** The arguments of a configuration file that a plan evaluates. Those that another file overrides are left out. */
export function sitesIn({ file }: Document, { files }: AnalyzedModule): readonly Site[] {
  const later = files.slice(files.findIndex(({ path }) => path === file.path) + 1);
  const overrides = later.filter(({ path }) => isOverrideFile(path)).flatMap(({ body }) => sitesOf(body));
  const overridden = new Set(overrides.map(overrideKey));
  return sitesOf(file.body).filter((site) => overridden.size === 0 || !overridden.has(overrideKey(site)));
}

/** The declaration of a top-level block that can have instances. */
export function repeatedBlock(block: Block, module: Module): ResourceConfig | ModuleCall | undefined {
  return block.type === "module" ? module.moduleCalls.get(block.labels[0] ?? "") : resourceOf(block, module);
}

/** The declaration of a resource, a data source or an ephemeral resource. */
export function resourceOf(block: Block, module: Module): ResourceConfig | undefined {
  const address = blockAddress(block);
  const { managedResources, dataResources, ephemeralResources } = module;
  return managedResources.get(address) ?? dataResources.get(address) ?? ephemeralResources.get(address);
}

function sitesOf(file: Body): readonly Site[] {
  const inBlock = (top: Block, nested: readonly Block[]): readonly Site[] => {
    const { type, body } = nested.at(-1) ?? top;
    const { attributes, blocks } = contentOf(body);
    const skipped = Object.hasOwn(staticArguments, type) ? staticArguments[type] : undefined;
    return [
      ...attributes.filter(({ name }) => !skipped?.includes(name)).map((attribute) => ({ attribute, top, nested })),
      ...blocks.flatMap((block) => inBlock(top, [...nested, block])),
    ];
  };
  return contentOf(file).blocks.flatMap((top) => (evaluatedBlocks.has(top.type) ? inBlock(top, []) : []));
}

/** An override replaces an argument, or all nested blocks of one type. */
function overrideKey({ attribute, top, nested: [outermost] }: Site): string {
  return [top.type, ...top.labels, outermost ? nestedType(outermost) : attribute.name].join(" ");
}
