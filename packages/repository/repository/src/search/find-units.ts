import { existsSync } from "node:fs";
import path from "node:path";
import { contentOf } from "@landform/analysis";
import { abridge, type DiagnosticList } from "@landform/diagnostics";
import { isWithin } from "@landform/system";
import type { Directory } from "../find/list-directories.js";
import type { ScannedModule } from "../find/module-scanner.js";
import type { RootsDirectory } from "../find/roots-directory.js";
import { rootsFileName } from "../find/roots-file.js";
import { rootError } from "../root.js";
import type { GeneratedStacks } from "../root-stacks.js";
import { unitFileNames } from "../units/unit-file.js";
import type { Evaluator, SearchRequest } from "./evaluator.js";
import type { FoundUnit } from "./read-units.js";
import { wantedUnits } from "./wanted-units.js";

interface Candidates {
  /** The directories that look like roots. */
  readonly names: readonly string[];
  /** All directories that have been searched. */
  readonly directories: readonly Directory[];
  readonly stacks: GeneratedStacks | undefined;
}

export interface FoundUnits {
  /** The names of the roots that are plain modules. */
  readonly plain: readonly string[];
  readonly units: readonly FoundUnit[];
  /** The absolute paths of the Terragrunt configurations that the command does not need. */
  readonly unread: readonly string[];
}

/**
 * Separate the Terragrunt units from the other roots in `names`, and drop the modules that are only sources of units.
 */
export async function findUnits(
  { names, directories, stacks }: Candidates,
  roots: RootsDirectory,
  options: SearchRequest,
  evaluator: Evaluator,
  diags: DiagnosticList,
): Promise<FoundUnits> {
  const { path: base, file, scanner } = roots;
  const existingFiles = (name: string, candidates: readonly string[]): readonly string[] =>
    scanner.scan(path.join(base, name)).hasTerragruntFile
      ? candidates.map((each) => path.join(base, name, each)).filter((each) => existsSync(each))
      : [];
  const files = names.flatMap((name) => existingFiles(name, unitFileNames).slice(0, 1));
  if (files.length + (stacks?.failures.size ?? 0) === 0) return { plain: names, units: [], unread: [] };

  const unitEvaluator = await evaluator.openUnits(diags);
  const wanted = unitEvaluator.filters.length > 0 ? undefined : wantedUnits(names, directories, roots, options);
  const wantedFiles = wanted && files.filter((each) => wanted.has(roots.nameOf(path.dirname(each))));
  const { evaluateUnits } = await import("./read-units.js");
  const start = path.resolve(options.directory);
  const { units, unread } = await evaluateUnits(roots, { files, wantedFiles, stacks, start }, unitEvaluator, diags);
  for (const { name } of units) checkBlocksOfUnit(name, roots, diags);

  const labelled = roots.labelled(names);
  const modules = new Set(units.flatMap((unit) => unit.modules));
  const configured = new Set(files.map((each) => path.dirname(each)));
  const isSource = (name: string): boolean =>
    modules.has(path.join(base, name)) ||
    (unread.length > 0 && !labelled.has(name) && hasEmptyBackend(scanner.scan(path.join(base, name))));
  const others = names.filter((name) => !configured.has(path.join(base, name)) && !isSource(name));
  const likelySources: string[] = [];
  for (const name of file.roots ? [] : others.filter((each) => !labelled.has(each))) {
    const module = scanner.scan(path.join(base, name));
    const hasState =
      module.hasOwnState() || (module.hasPrograms && (await evaluator.programHasBackend(path.join(base, name))));
    if (!hasState) likelySources.push(name);
  }
  const inDirectory = likelySources.filter((name) => isWithin(path.join(base, name), start));
  if (inDirectory.length > 0 && unread.length === 0) {
    const detail = `These directories have no terragrunt.hcl, no backend and no state, so they count as modules that units use, and are not run: ${abridge(inDirectory, 5).join(", ")}. To run one, give it a root block in ${rootsFileName}. To silence this, exclude them there.`;
    diags.add({ severity: "warning", summary: "Modules are not taken for roots", detail });
  }
  return { plain: others.filter((name) => !likelySources.includes(name)), units, unread };
}

function checkBlocksOfUnit(name: string, { file }: RootsDirectory, diags: DiagnosticList): void {
  const detail = 'A unit\'s settings belong in its terragrunt.hcl. Remove this block, or keep only "reads" in it.';
  for (const { label, attributes, inputs, range } of file.blocks) {
    const hasOnlyReads = attributes.has("reads") && attributes.size + inputs.size === 1;
    if ((label === name && !hasOnlyReads) || label.startsWith(`${name}@`))
      diags.add(rootError("Root is a Terragrunt unit", detail, range));
  }
}

/** Whether a module has a `backend` block without arguments, as the sources of units do for Terragrunt to fill in. */
function hasEmptyBackend(module: ScannedModule): boolean {
  return module.outline().backends.some(({ labels: [type], body }) => {
    const { attributes, blocks } = contentOf(body);
    return type !== "local" && attributes.length + blocks.length === 0;
  });
}
