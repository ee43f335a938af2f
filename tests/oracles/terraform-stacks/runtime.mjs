// Plans and applies a Stack with Terraform's runtime. The Stack may use only local modules.
import { temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { importSource } from "../../support/import-source.mjs";

const cty = await importSource("packages/language/cty/src/index.ts");

const source = "git::https://example.com/stack.git";
const manifest = { terraform_source_bundle: 1, packages: [{ source, local: "stack", meta: {} }] };
const planModes = { apply: 0, destroy: 2 };
const actionNames = ["no-op", "read", "create", "update", "delete", "forget"];
const statusNames = { 6: "start", 7: "end", 8: "end" };
const errorSeverity = 1;
const mostRounds = 10;
const { dynamic, string } = cty;
const dataType = cty.objectOf({ id: string, input: dynamic, output: dynamic, triggers_replace: dynamic });

/** One deployment, whose state is in memory. */
export class RuntimeDeployment {
  /** The result of `startRpcApi`. Another can take its place between two runs. */
  api;
  /** `{ mirror, source, version, hash }`, if the Stack needs a provider that is not built in. */
  plugin;
  #bundle;
  /** The runtime's own form of the state, and its descriptions of the same. */
  #state = new Map();
  #descriptions = new Map();

  constructor(api, removeAfter) {
    this.api = api;
    this.#bundle = temporaryDirectory({ "terraform-sources.json": JSON.stringify(manifest) }, removeAfter);
  }

  write(files) {
    writeFiles(`${this.#bundle}/stack`, files);
  }

  /** Applies or destroys until nothing is deferred. The result has the form that `judge.mjs` describes. */
  async run(command) {
    const outcome = { errors: [], events: [], createdFirst: [] };
    for (let round = 1; round <= mostRounds; round++) {
      const plan = await this.plan(command);
      outcome.errors = plan.errors;
      if (plan.errors.length > 0) break;
      const applied = await this.#apply(plan);
      outcome.errors = applied.errors;
      outcome.events.push(...applied.events);
      outcome.createdFirst.push(
        ...plan.changes.flatMap(({ address, actions }) => (actions === "create,delete" ? address : [])),
      );
      if (plan.isComplete || applied.errors.length > 0) break;
      if (round === mostRounds) outcome.errors = ["The rounds do not end"];
    }
    return { ...outcome, objects: this.#objects(), outputs: outcome.errors.length === 0 ? this.#outputs() : {} };
  }

  async plan(command) {
    const api = this.api;
    const sources = await api.open("Dependencies.OpenSourceBundle", { 1: this.#bundle });
    const [opened] = await api.call("Stacks.OpenStackConfiguration", { 1: sources, 2: { 1: source } });
    const config = opened.first(1);
    if (errorsIn([opened]).length > 0) return { errors: errorsIn([opened]) };
    const { mirror, ...lock } = this.plugin ?? {};
    const selection = mirror && { 1: { 1: lock.source, 2: lock.version, 3: lock.hash } };
    const locks = await api.open("Dependencies.CreateDependencyLocks", selection ?? {});
    const cache = mirror ? await api.open("Dependencies.OpenProviderPluginCache", { 1: mirror }) : 0;
    const entries = Array.from(this.#state, ([key, value]) => ({ 1: { 1: key, 2: value } }));
    const state = await api.open("Stacks.OpenState", entries);
    const events = await api.call("Stacks.PlanStackChanges", {
      1: planModes[command],
      2: config,
      4: locks,
      5: cache,
      7: state,
    });
    const described = (kind) => events.flatMap((event) => event.all(1, 2, kind));
    const changes = described(2).map((change) => ({
      address: addressOf(change),
      actions: Array.from(change.first(2)?.bytes ?? [], (action) => actionNames[action]).join(),
    }));
    const isComplete = described(5).length === 0 && described(1).every((component) => component.first(3) === 1);
    const raw = events.flatMap((event) => event.all(1, 1));
    return { errors: errorsIn(events), changes, isComplete, config, locks, cache, raw };
  }

  async #apply({ config, locks, cache, raw }) {
    const plan = await this.api.open(
      "Stacks.OpenPlan",
      raw.map(({ bytes }) => ({ 1: bytes })),
    );
    const results = await this.api.call("Stacks.ApplyStackChanges", { 1: config, 5: locks, 6: cache, 8: plan });
    for (const entry of results.flatMap((result) => result.all(1, 1))) {
      if (entry.first(2) === undefined) this.#state.delete(entry.first(1).text);
      else this.#state.set(entry.first(1).text, entry.first(2).bytes);
    }
    for (const entry of results.flatMap((result) => result.all(1, 2)))
      this.#descriptions.set(entry.first(1).text, entry);
    const events = results
      .flatMap((result) => result.all(3, 2))
      .map((progress) => ({ kind: statusNames[progress.first(2)], address: addressOf(progress) }))
      .filter(({ kind, address }) => kind !== undefined && !address.includes(".data."));
    return { errors: errorsIn(results), events };
  }

  #described(kind) {
    return [...this.#descriptions.values()].flatMap((entry) => entry.all(kind));
  }

  #objects() {
    const objects = this.#described(2).filter((object) => object.first(5).text === "terraform_data");
    return objects.map((object) => {
      const { id, input, triggers_replace: triggers } = plainValue(object.first(2, 1), dataType);
      const isDeposed = object.first(1, 3) !== undefined;
      return { address: addressOf(object), isDeposed, id, input: input?.value, triggers: triggers?.value };
    });
  }

  #outputs() {
    const outputs = this.#described(3).map((each) => [
      each.first(1).text,
      plainValue(each.first(2, 1), dynamic)?.value,
    ]);
    return Object.fromEntries(outputs);
  }
}

/** As landform writes it. */
function addressOf(message) {
  return `${message.first(1, 1).text.replace("component.", "module.")}.${message.first(1, 2).text}`;
}

function errorsIn(responses) {
  const errors = responses.flatMap((each) => each.all(2)).filter((each) => each.first(1) === errorSeverity);
  return errors.map((error) => `${error.first(2).text}: ${error.first(3)?.text}`);
}

function plainValue({ bytes }, type) {
  const value = cty.decodeMsgpack(bytes, type);
  return cty.isWhollyKnown(value) ? JSON.parse(cty.valueToJson(value, type)) : { value: "(unknown)" };
}
