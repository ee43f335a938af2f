import type { AppliedState, OtherStates, PlanToReview, StateReads } from "@landform/project";
import { addForeignLink, followingReads, withLostReads } from "./foreign-reads.js";
import { MarksKeeper } from "./marks-keeper.js";
import { otherStatesOf } from "./other-states.js";
import { offeredSecrets } from "./received-secrets.js";
import type { RootLink } from "./roots-plan.js";
import { type HiddenPlan, hideReceived } from "./shown-plan.js";
import { decodeMarks } from "./stored-marks.js";
import { storedReads } from "./stored-reads.js";

// A root that runs alone, but whose caller knows secrets that its configuration does not mark. They are treated like those
// of other roots. The caller may have had others before, so without current marks all old values are in doubt.

const linksByOwner = new WeakMap<OtherStates, readonly RootLink[]>();

interface KnownSecrets {
  readonly variables: readonly string[];
  /** Outputs of other states, besides the sensitive ones. */
  readonly outputs: readonly string[];
  readonly texts: readonly string[];
}

/** The apply of a saved plan does not read other states again, so the links to them come from the stored results. */
class LoneMarks extends MarksKeeper {
  readonly #links: RootLink[];
  readonly #outputs: readonly string[];

  constructor(links: RootLink[], { variables, outputs, texts }: KnownSecrets) {
    super(links, { exposure: () => "variables", secrets: texts, variables });
    this.#links = links;
    this.#outputs = outputs;
  }

  override afterApply(applied: AppliedState): string | undefined {
    for (const { address, outputs } of storedReads(applied.stored.state)) {
      const names = [...outputs().keys()].filter((name) => this.#outputs.includes(name));
      if (names.length > 0) addForeignLink(this.#links, address, names);
    }
    return super.afterApply(applied);
  }
}

/** The project options that conceal these secrets, and record their places beside the state. */
export function concealingOptions(known: KnownSecrets): {
  readonly otherStates: OtherStates;
  readonly stateReads: StateReads;
} {
  const links = known.variables.map(
    (variable): RootLink => ({ kind: "variable", variable, root: "", output: variable, secretOutputs: [variable] }),
  );
  const stateReads: StateReads = new Map();
  const marks = new LoneMarks(links, known);
  const otherStates = followingReads(otherStatesOf(links, marks), stateReads, links, known.outputs);
  linksByOwner.set(otherStates, links);
  return { otherStates, stateReads };
}

/** The plan of a project with `concealingOptions`, without its present and former secrets. */
export function hideInLoneRoot(planned: PlanToReview, texts: readonly string[]): HiddenPlan {
  const { project, plan } = planned;
  const present = (project.otherStates && linksByOwner.get(project.otherStates)) ?? [];
  const links = decodeMarks(plan.origin.marks, plan.origin, present).isCurrent
    ? present
    : [...withLostReads(present, storedReads(plan.previousRunState), project.stateReads, plan), offeredSecrets];
  return hideReceived(planned, links, new Set(texts));
}
