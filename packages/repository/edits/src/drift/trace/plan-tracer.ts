import type { ResourceConfig } from "@landform/config";
import { type Path, plainKey, withoutMarksDeep } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { isSameValue, type OutsideChange, type ResourceInstanceChange } from "@landform/plan";
import type { SchemaCatalog } from "@landform/project";
import { UnsavedContents } from "@landform/project/watch";
import { readerWithUnsavedFiles } from "@landform/repository/roots";
import type { Draft } from "../../files/draft.js";
import type { Planned } from "../../proof/planned.js";
import type { ParsedFiles } from "../text/parsed-files.js";
import { resolveSteps, type Step, valueAtPath } from "../values/parts.js";
import { patchesBetween, prependPath, type ValuePatch } from "../values/patch.js";
import { follow } from "./follow.js";
import { findEditsInBody } from "./follow-body.js";
import { findEditsInProviderDefaults } from "./follow-by-value.js";
import { jsonPatches } from "./follow-text.js";
import { ModuleFrame } from "./module-frame.js";
import { objectName } from "./new-variable.js";
import { OwnCode } from "./own-code.js";
import { findEditsForRootVariable, type RootInputs, setInEnvironment } from "./root-variables.js";
import {
  combineResults,
  deadEnd,
  type TraceContext,
  type TraceResults,
  traceContextInFrame,
  type VariableNaming,
} from "./trace-context.js";

interface TracedRoot extends Pick<RootInputs, "ignored"> {
  readonly current: Planned;
  readonly schemas: SchemaCatalog;
  readonly parsedFiles: ParsedFiles;
}

const mostSteps = 5000;

/** Finds candidate code edits for the drifted values that one plan would undo. */
export class PlanTracer {
  readonly code: OwnCode;
  readonly #root: ModuleFrame;
  readonly #schemas: SchemaCatalog;

  private constructor(inputsOfRoot: RootInputs, { schemas, parsedFiles }: TracedRoot, draft: Draft) {
    const { project, plan } = inputsOfRoot.planned;
    this.code = new OwnCode(inputsOfRoot.planned, draft, parsedFiles);
    this.#schemas = schemas;
    this.#root = ModuleFrame.root({
      project,
      plan,
      schemas,
      rootVariable: (...rest) => findEditsForRootVariable(inputsOfRoot, ...rest),
      newRootVariable: (...rest) => setInEnvironment(inputsOfRoot, ...rest),
    });
  }

  /** `root.current` must be the plan of `draft`. */
  static async open(root: TracedRoot, draft: Draft): Promise<PlanTracer> {
    const { current: planned, ignored } = root;
    const { unitFile, project } = planned;
    const unsaved = new UnsavedContents(draft.files);
    if (unitFile === undefined) return new PlanTracer({ planned, unsaved, ignored, unit: undefined }, root, draft);
    const { UnitReader } = await import("@landform/terragrunt");
    const readFile = readerWithUnsavedFiles(unsaved).read;
    const reader = new UnitReader({ env: project.env, dialect: dialects.tofu, command: "plan", args: [], readFile });
    return new PlanTracer({ planned, unsaved, ignored, unit: await reader.syntax(unitFile) }, root, draft);
  }

  blockOf({ address: { module, resource } }: ResourceInstanceChange): ResourceConfig | undefined {
    return this.#root.at(module)?.values.node.module.managedResources.get(`${resource.type}.${resource.name}`);
  }

  trace(change: ResourceInstanceChange, leaf: OutsideChange): TraceResults {
    const { module, key } = change.address;
    const frame = this.#root.at(module);
    const block = this.blockOf(change);
    const schema = block && this.#schemas.blockOf(block.provider, block);
    if (!frame || !block || !schema) return [];
    const start: TraceContext = {
      frame,
      names: new Map(),
      bound: new Map(),
      code: this.code,
      budget: { steps: 0 },
      follow,
    };
    const path = toPatchPath(leaf.path, change);
    const parts = patchesBetween(leaf.planned, leaf.wanted, isSameValue).map((each): TraceResults => {
      const patch = prependPath(path, each);
      const context = { ...start, budget: { steps: mostSteps } };
      const naming: VariableNaming = {
        address: `${block.type}.${block.name}`,
        object: objectName(block, frame.values.node.module),
        words: wordsForVariableName(patch, leaf),
        isMapEntry: isMapEntry(leaf),
      };
      return [
        ...findEditsInBody(block.body, schema, patch, frame.contextOf(block, key, { ...context, naming })),
        ...this.#findEditsInProviderBlock(change, leaf, patch, context),
      ];
    });
    return [...combineResults(parts), ...deadEnd("computed", block.range)];
  }

  /**
   * Find edits for a map entry such as `tags["a"]` in the provider block, whose default tags may set it. `tags_all`
   * then has its old value.
   */
  #findEditsInProviderBlock(
    { provider, change }: ResourceInstanceChange,
    leaf: OutsideChange,
    patch: ValuePatch,
    from: TraceContext,
  ): TraceResults {
    const [name, key, ...deeper] = patch.path;
    const schema = this.#schemas.get(provider.provider)?.provider.block;
    if (typeof name !== "string" || typeof key !== "string" || deeper.length > 0 || !schema) return [];
    const old = leaf.planned ?? valueAtPath(withoutMarksDeep(change.after).value, [`${name}_all`, key]);
    const { providerConfigs, configuredProviders } = this.#root.values.node.module;
    return [...(provider.module.length === 0 ? providerConfigs.values() : [])]
      .filter(
        (each) => each.alias === provider.alias && configuredProviders.get(each.name)?.type === provider.provider.type,
      )
      .flatMap(({ body }) =>
        findEditsInProviderDefaults(body, schema, key, old, patch, traceContextInFrame(this.#root, from)),
      );
  }
}

/**
 * The words for the name of a new variable: the last two names in the value's path. For a JSON document, those are the
 * argument and the innermost key.
 */
function wordsForVariableName(patch: ValuePatch, { planned }: OutsideChange): readonly string[] {
  const namesIn = (steps: readonly Step[]) => steps.filter((step) => typeof step === "string");
  const [inJson] = jsonPatches(patch, planned) ?? [];
  return [...namesIn(patch.path), ...namesIn(inJson?.path ?? []).slice(-1)].slice(-2);
}

function isMapEntry({ path }: OutsideChange): boolean {
  const last = path.at(-1);
  return last?.kind === "index" && typeof plainKey(last) === "string";
}

function toPatchPath(path: Path, { change }: ResourceInstanceChange): readonly Step[] {
  const object = withoutMarksDeep(change.after).value;
  const keys = path.map((step) => plainKey(step) ?? "");
  return resolveSteps(
    object,
    keys.map((key) => (typeof key === "string" ? key : { index: key })),
  );
}
