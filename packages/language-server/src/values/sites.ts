import type { AnalyzedModule } from "@landform/analysis";
import type { Module, ModuleCall, ResourceConfig } from "@landform/config";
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
  const overrides = later.filter(({ path }) => /[/_]override\.\w+$/.test(path)).flatMap(({ body }) => sitesOf(body));
  const overridden = new Set(overrides.map(overrideKey));
  return sitesOf(file.body).filter((site) => overridden.size === 0 || !overridden.has(overrideKey(site)));
}

/** The declaration of a top-level block that can have instances. */
export function repeatedBlock({ type, labels }: Block, module: Module): ResourceConfig | ModuleCall | undefined {
  const name = labels.join(".");
  if (type === "module") return module.moduleCalls.get(name);
  if (type === "resource") return module.managedResources.get(name);
  return module.dataResources.get(`${type}.${name}`) ?? module.ephemeralResources.get(`${type}.${name}`);
}

/** The type of a nested block, or of those that a `dynamic` block makes. */
export function typeOf({ type, labels }: Block): string {
  return type === "dynamic" ? (labels[0] ?? "") : type;
}

export function blocksIn(body: Body): readonly Block[] {
  return body.kind === "native" ? body.blocks : [];
}

export function attributeIn({ body }: Block, name: string): Attribute | undefined {
  return body.kind === "native" ? body.attributes.get(name) : undefined;
}

function sitesOf(file: Body): readonly Site[] {
  const inBlock = (top: Block, nested: readonly Block[]): readonly Site[] => {
    const { type, body } = nested.at(-1) ?? top;
    const attributes = body.kind === "native" ? [...body.attributes.values()] : [];
    const skipped = Object.hasOwn(staticArguments, type) ? staticArguments[type] : undefined;
    return [
      ...attributes.filter(({ name }) => !skipped?.includes(name)).map((attribute) => ({ attribute, top, nested })),
      ...blocksIn(body).flatMap((block) => inBlock(top, [...nested, block])),
    ];
  };
  return blocksIn(file).flatMap((top) => (evaluatedBlocks.has(top.type) ? inBlock(top, []) : []));
}

/** An override replaces an argument, or all nested blocks of one type. */
function overrideKey({ attribute, top, nested: [outermost] }: Site): string {
  return [top.type, ...top.labels, outermost ? typeOf(outermost) : attribute.name].join(" ");
}
