import {
  type ConfigResource,
  formatAbsResourceInstance,
  formatConfigResource,
  formatMoveEndpoint,
  formatResource,
} from "@landform/addrs";
import type { ImportConfig, ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import { type Diagnostic, memoize } from "@landform/diagnostics";
import { commandOf, type Dialect, hasFeature } from "@landform/dialect";
import { modulesIn } from "../config-tree.js";
import { errorAt } from "../diagnostics.js";

/** An `import` block in the module tree. Its `target` is absolute; `to` and `instance` are relative to `declaredIn`. */
export interface DeclaredImport extends ImportConfig {
  readonly declaredIn: ModuleNode;
}

/** The `import` blocks of a configuration by the block they are for (`formatConfigResource`). */
export const importsByTarget = memoize(groupByTarget);

function groupByTarget(config: ModuleNode): ReadonlyMap<string, readonly DeclaredImport[]> {
  return Map.groupBy(importsIn(config), (block) => formatConfigResource(block.target));
}

/** Those of called modules come first: of two blocks for one instance the later counts, and a caller has precedence. */
function importsIn(config: ModuleNode): readonly DeclaredImport[] {
  return [...modulesIn(config)].reverse().flatMap((declaredIn) =>
    declaredIn.module.imports.map((block) => {
      const target = { ...block.target, module: [...declaredIn.path, ...block.target.module] };
      return { ...block, target, declaredIn };
    }),
  );
}

const summary = "Configuration for import target does not exist";
const allMustBeConfigured =
  'is not declared in the configuration. Add a resource block for it, or correct the "to" address.';

/** Report `import` blocks for resources that are not declared. */
export function missingImportTargets(
  config: ModuleNode,
  dialect: Dialect,
  isSelected: (target: ConfigResource) => boolean = () => true,
): readonly Diagnostic[] {
  const blocks = undeclaredTargets(config).filter(({ target }) => isSelected(target));
  return blocks.map((block) => ({ ...missingTarget(block, dialect), extra: { kind: "undeclared" } }));
}

/** Report `import` blocks whose target a `moved` block gives another address. */
export function movedImportTargets(config: ModuleNode): readonly Diagnostic[] {
  const sources = new Set(config.module.moved.map(({ from }) => formatMoveEndpoint(from)));
  return config.module.imports.flatMap(({ instance, range }) => {
    const name = instance && formatAbsResourceInstance(instance);
    if (name === undefined || !sources.has(name)) return [];
    const detail = `A moved block gives ${name} another address. Import to that address instead.`;
    return [errorAt(range, "Cannot import to a move source", detail)];
  });
}

/** Report `import` blocks for resources that are not declared, and for which no configuration can be generated either. */
export function notGenerated(config: ModuleNode, dialect: Dialect): readonly Diagnostic[] {
  return undeclaredTargets(config).flatMap((block) =>
    dialect.name === "tofu" ? notGeneratedByTofu(block) : (generationProblem(block) ?? []),
  );
}

function notGeneratedByTofu({ instance, target, range }: ImportConfig): readonly Diagnostic[] {
  const name = instance === undefined ? formatConfigResource(target) : formatAbsResourceInstance(instance);
  const absence = `${name} has no resource block, and none can be generated`;
  if (target.module.length > 0) {
    const detail = `${absence} inside a child module. Write the block in that module by hand.`;
    return [errorAt(range, "Cannot generate configuration for resource inside sub-module", detail)];
  }
  if (instance !== undefined && instance.key === undefined) return [];
  const detail = `${absence} for a resource with count or for_each. Write the block by hand.`;
  return [errorAt(range, "Configuration generation for count and for_each resources not supported", detail)];
}

/** Report `import` blocks for modules that are not there. Terraform looks at nothing else then. */
export function missingModules(config: ModuleNode): readonly Diagnostic[] {
  const lost = importsIn(config).filter(({ target }) => moduleAt(config, target.module) === undefined);
  return lost.map(missingInModule);
}

/** The `import` blocks for resources that are not declared. */
export function undeclaredTargets(config: ModuleNode): readonly DeclaredImport[] {
  return importsIn(config).filter((block) => !isDeclared(block, config));
}

/** What keeps Terraform from generating configuration for what is imported; it never does inside of modules. */
export function generationProblem({ target, instance, forEach, to }: ImportConfig): Diagnostic | undefined {
  if (target.module.length > 0) {
    const detail = `${formatConfigResource(target)} has no resource block, and none can be generated inside a child module. Write the block in that module by hand.`;
    return errorAt(to.range, summary, detail);
  }
  if (instance === undefined) {
    return errorAt(to.range, "Invalid import 'to' expression", "The target resource does not use for_each.");
  }
  if (instance.key === undefined && forEach === undefined) return undefined;
  const detail =
    "-generate-config-out cannot write a resource that has count or for_each. Write the resource block by hand.";
  return errorAt(to.range, summary, detail);
}

/** That an import, by a block or without one, is for an instance that the resource block does not have. */
export function undeclaredImport(instance: string): Diagnostic {
  return errorAt(undefined, summary, `The import target ${instance} ${allMustBeConfigured}`);
}

function isDeclared({ target: { module, resource } }: ImportConfig, config: ModuleNode): boolean {
  return moduleAt(config, module)?.module.managedResources.has(formatResource(resource)) === true;
}

function missingTarget(block: ImportConfig, dialect: Dialect): Diagnostic {
  const { target, to, range } = block;
  const name = formatConfigResource(target);
  if (dialect.name === "tofu") {
    return errorAt(range, summary, `The import target ${name} ${allMustBeConfigured}`);
  }
  if (hasFeature(dialect, "importTargetErrorsAtBlock"))
    return errorAt(range, "Import block target does not exist", `The import target ${name} ${allMustBeConfigured}`);
  if (target.module.length > 0) return missingInModule(block);
  const detail = `${name} has no resource block to import into. Write one, or generate it with:\n  ${commandOf(dialect)} plan -generate-config-out=generated.tf`;
  return errorAt(to.range, summary, detail);
}

function missingInModule({ target, to }: ImportConfig): Diagnostic {
  const detail = `The import target ${formatConfigResource(target)} ${allMustBeConfigured}`;
  return errorAt(to.range, summary, detail);
}
