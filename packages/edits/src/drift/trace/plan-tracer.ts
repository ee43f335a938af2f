import type { ResourceConfig } from "@landform/config";
import { type Path, plainKey, withoutMarksDeep } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { isSameValue, type OutsideChange, type ResourceInstanceChange } from "@landform/plan";
import type { SchemaCatalog } from "@landform/project";
import { UnsavedContents } from "@landform/project/watch";
import { unsavedReader } from "@landform/repository";
import type { Draft } from "../../files/draft.js";
import type { Planned } from "../../proof/planned.js";
import { anchored, partAt, type Step } from "../values/parts.js";
import { under, type Wish, wishesBetween } from "../values/wish.js";
import { follow } from "./follow.js";
import { followBody } from "./follow-body.js";
import { followDefault } from "./follow-by-value.js";
import { ModuleFrame } from "./module-frame.js";
import { OwnCode } from "./own-code.js";
import { followRootVariable, type RootSetting } from "./root-variables.js";
import { type Site, siteIn, stop, together, type Ways } from "./site.js";

interface TracedRoot extends Pick<RootSetting, "ignored"> {
  readonly current: Planned;
  readonly schemas: SchemaCatalog;
}

const mostSteps = 5000;

/** Finds the edits that might keep what one plan would undo. */
export class PlanTracer {
  readonly code: OwnCode;
  readonly #root: ModuleFrame;
  readonly #schemas: SchemaCatalog;

  private constructor(setting: RootSetting, schemas: SchemaCatalog, draft: Draft) {
    const { project, plan, originOf } = setting.planned;
    this.code = new OwnCode(project, originOf, draft);
    this.#schemas = schemas;
    this.#root = ModuleFrame.root({
      project,
      plan,
      schemas,
      rootVariable: (...rest) => followRootVariable(setting, ...rest),
    });
  }

  /** `current` is the plan of `draft`. */
  static async open({ current: planned, schemas, ignored }: TracedRoot, draft: Draft): Promise<PlanTracer> {
    const { unitFile, project } = planned;
    const unsaved = new UnsavedContents(draft.files);
    if (unitFile === undefined) return new PlanTracer({ planned, unsaved, ignored, unit: undefined }, schemas, draft);
    const { UnitReader } = await import("@landform/terragrunt");
    const readFile = unsavedReader(unsaved).read;
    const reader = new UnitReader({ env: project.env, dialect: dialects.tofu, command: "plan", args: [], readFile });
    return new PlanTracer({ planned, unsaved, ignored, unit: await reader.syntax(unitFile) }, schemas, draft);
  }

  blockOf({ address: { module, resource } }: ResourceInstanceChange): ResourceConfig | undefined {
    return this.#root.at(module)?.values.node.module.managedResources.get(`${resource.type}.${resource.name}`);
  }

  waysFor(change: ResourceInstanceChange, leaf: OutsideChange): Ways {
    const { module, key } = change.address;
    const [frame, block] = [this.#root.at(module), this.blockOf(change)];
    const schema = block && this.#schemas.blockOf(block.provider, block);
    if (!frame || !block || !schema) return [];
    const start: Site = { frame, names: new Map(), bound: new Map(), code: this.code, budget: { steps: 0 }, follow };
    const path = stepsOf(leaf.path, change);
    const parts = wishesBetween(leaf.planned, leaf.wanted, isSameValue).map((each): Ways => {
      const [wish, site] = [under(path, each), { ...start, budget: { steps: mostSteps } }];
      return [
        ...followBody(block.body, schema, wish, frame.siteOf(block, key, site)),
        ...this.#inProvider(change, leaf, wish, site),
      ];
    });
    return [...together(parts), ...stop("computed", block.range)];
  }

  /** An entry such as `tags["a"]` can come from the provider's defaults, which an attribute such as `tags_all` includes. */
  #inProvider({ provider, change }: ResourceInstanceChange, leaf: OutsideChange, wish: Wish, from: Site): Ways {
    const [name, key, ...deeper] = wish.path;
    const schema = this.#schemas.get(provider.provider)?.provider.block;
    if (typeof name !== "string" || typeof key !== "string" || deeper.length > 0 || !schema) return [];
    const old = leaf.planned ?? partAt(withoutMarksDeep(change.after).value, [`${name}_all`, key]);
    const { providerConfigs, configuredProviders } = this.#root.values.node.module;
    return [...(provider.module.length === 0 ? providerConfigs.values() : [])]
      .filter(
        (each) => each.alias === provider.alias && configuredProviders.get(each.name)?.type === provider.provider.type,
      )
      .flatMap(({ body }) => followDefault(body, schema, key, old, wish, siteIn(this.#root, from)));
  }
}

function stepsOf(path: Path, { change }: ResourceInstanceChange): readonly Step[] {
  const object = withoutMarksDeep(change.after).value;
  const keys = path.map((step) => plainKey(step) ?? "");
  return anchored(
    object,
    keys.map((key) => (typeof key === "string" ? key : { index: key })),
  );
}
