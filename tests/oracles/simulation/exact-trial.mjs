// Compares `exact = true` with Terraform for one commit. Both run each command from the same start, and landform's result goes on.
import { argumentNames } from "../../support/cloud/provider.mjs";
import { findKnownDifference } from "./known-differences.mjs";
import { Lockstep } from "./lockstep.mjs";
import { createLocalQueue, orderOf } from "./orders.mjs";
import { recordOutcome } from "./outcome.mjs";
import { nameOfCall } from "./owners.mjs";
import { applyInStages, applyPlainly } from "./ways.mjs";

/** On a busy machine, a write can overtake one of Terraform's reads. So a difference must show with more patience too. */
const patiences = [
  { quietMs: 5, limitMs: 3000 },
  { quietMs: 300, limitMs: 15_000 },
];

export class ExactTrial {
  static verdicts = ["equal", "known", "listed", "different"];

  #faults = [];
  #applies = [];
  /** The commit's trouble, until it has struck. */
  #trouble;

  constructor(world, { seed, way, commits }, index) {
    Object.assign(this, { world, seed, way, commit: commits[index] });
    this.#trouble = this.commit.trouble;
  }

  /** Resolves to `{ verdict, faults, applies }`. */
  async judge() {
    const { graph, replace } = this.commit;
    await applyInStages((flags) => this.#applyWithBoth(flags), graph, this.world.storedAddresses(graph, replace));
    const verdict = ExactTrial.verdicts.findLast((name) => this.#faults.some(({ kind }) => kind === name)) ?? "equal";
    return { verdict, faults: this.#faults.filter(({ kind }) => kind === verdict), applies: this.#applies };
  }

  async #applyWithBoth(flags) {
    const { world, commit } = this;
    const start = world.snapshot();
    // Unknown keys need -target, which -all lacks.
    const way = this.way === "all" && !commit.graph.nodes.some(({ keysFrom }) => keysFrom) ? "all" : "direct";
    const planFile = commit.isSaved ? world.planFile : undefined;
    const ours = await this.#run({ control: "exact", way, planFile }, flags, createLocalQueue(orderOf(this.seed)));
    const end = world.snapshot();
    this.#faults.push(...(await this.#compare(ours, flags, start)));
    this.#applies.push(...ours.applies);
    if (ours.struck) this.#trouble = undefined;
    world.restore(end);
    return { code: ours.code, stdout: ours.output, stderr: ours.applies.at(-1).output };
  }

  async #compare(ours, flags, start) {
    let differences;
    for (const patience of patiences) {
      this.world.restore(start);
      const lockstep = new Lockstep(ours.calls, patience);
      const theirs = await this.#run({ control: "terraform" }, flags, lockstep.queue);
      differences = lockstep.difference ? [lockstep.difference] : differencesOf(ours.facts, theirs.facts);
      if (differences.length === 0) return [];
      const known = findKnownDifference({ ours, theirs, graph: this.commit.graph, flags, differences });
      if (known) return [{ kind: "known", text: known }];
    }
    return differences.map((text) => ({ kind: "different", text }));
  }

  async #run(options, flags, queue) {
    const { world } = this;
    const trouble = this.#trouble;
    const apply = () => applyPlainly(world, options, flags);
    const outcome = await recordOutcome(world, {
      apply,
      queue,
      trouble,
      strikes: (_call, earlier) => earlier === trouble.at,
    });
    return { ...outcome, facts: factsOf(outcome, world.state) };
  }
}

function differencesOf(ours, theirs) {
  return [
    ...ours.filter((fact) => !theirs.includes(fact)).map((fact) => `only landform has ${fact}`),
    ...theirs.filter((fact) => !ours.includes(fact)).map((fact) => `only Terraform has ${fact}`),
  ];
}

/** What must be equal, as phrases. */
function factsOf({ applies }, state) {
  const ofApply = ({ code, calls, objects, stored }) => [
    `exit code ${code}`,
    ...calls.map((call, index) => `write ${index + 1}, ${nameOfCall(call)}: ${call.error ?? describe(call.object)}`),
    ...stored.map((object) => `the stored ${describe(object)}`),
    // Every plan draws a password, so a secret is described by the objects that share it.
    ...objects
      .filter(({ secret }) => secret)
      .map(
        ({ secret }) =>
          `one password for ${objects.filter((each) => each.secret === secret).map(({ serial }) => serial)}`,
      ),
  ];
  return [
    ...applies.flatMap((apply, index) => ofApply(apply).map((fact) => `in apply ${index + 1} ${fact}`)),
    ...state.resources
      .filter(({ mode }) => mode === "managed")
      .flatMap(({ instances }) => instances.flatMap(describeRecord)),
  ];
}

function describe(object = {}) {
  return ["owner", "id", ...argumentNames].flatMap((name) => (object[name] ? `${name}=${object[name]}` : [])).join(" ");
}

/** What a state records for the changes and the order of the next apply. */
function describeRecord({ attributes, status, deposed, create_before_destroy, dependencies = [] }) {
  const marks = [status, deposed && "deposed", create_before_destroy && "create_before_destroy"].filter(Boolean);
  return [...marks, `the dependencies [${dependencies.toSorted()}]`].map(
    (text) => `${text} in the state of ${attributes.id}`,
  );
}
