// A story is a Stack of three to five components that is applied, changed twice and destroyed. In some, a component fails
// and is repaired, or an instance is dropped without a `removed` block.
import { createRandom } from "../../support/random.mjs";

const sources = [
  '"fixed"',
  "var.release",
  "var.upstream",
  "var.upstream",
  "data.terraform_remote_state.zone.outputs.zone",
];
/** The keys of a "keyed" resource may be unknown, which takes another round. */
const forms = ["single", "single", "single", "single", "single", "single", "counted", "counted", "nested", "keyed"];

/** The steps, each with its `command` and its `stack`. Components are listed in an order that their dependencies allow. */
export function storyOf(seed) {
  const random = createRandom(seed);
  let count = 0;
  const maker = { random, nameFor: (prefix) => `${prefix}${count++}` };
  const stack = { components: [], removed: [] };
  for (let left = 3 + random.below(3); left > 0; left--) edits.addComponent(stack, maker);
  const steps = [];
  const addStep = (command, change = () => {}) => {
    const copy = structuredClone(stack);
    change(copy);
    steps.push({ command, stack: copy });
  };
  for (let version = 0; version < 3; version++) {
    for (let left = version === 0 ? 0 : 2 + random.below(3); left > 0; left--)
      edits[random.pick(editNames)](stack, maker);
    if (random.chance(0.2)) addStep("apply", (copy) => Object.assign(random.pick(copy.components), { isBroken: true }));
    addStep("apply");
  }
  if (random.chance(0.2)) addStep(random.pick(["apply", "destroy"]), (copy) => dropUnclaimed(copy, maker));
  if (random.chance(0.2)) edits[random.pick(["removeKey", "removeComponent"])](stack, maker);
  addStep("destroy");
  return steps;
}

const edits = {
  addComponent({ components }, maker) {
    const { random, nameFor } = maker;
    const component = {
      name: nameFor("c"),
      keys: random.chance(0.3) ? ["eu", "us", "ap"].slice(random.below(2)) : undefined,
      upstream: upstreamAmong(components, random),
      release: 1,
      size: 1 + random.below(2),
      isBroken: false,
      resources: [],
    };
    for (let left = 1 + random.below(4); left > 0; left--) component.resources.push(resourceIn(component, maker));
    components.push({ ...component, result: random.pick(component.resources).name });
  },
  release({ components }, { random }) {
    random.pick(components).release++;
  },
  releaseAll({ components }) {
    for (const component of components) component.release++;
  },
  resize({ components }, { random }) {
    random.pick(components).size = random.below(3);
  },
  addResource({ components }, maker) {
    const component = maker.random.pick(components);
    component.resources.push(resourceIn(component, maker));
  },
  dropResource({ components }, { random }) {
    const { resources } = random.pick(components);
    resources.splice(random.below(resources.length), 1);
  },
  rewire({ components }, { random }) {
    const index = random.below(components.length);
    components[index].upstream = upstreamAmong(components.slice(0, index), random);
  },
  removeKey({ components, removed }, { random }) {
    const component = random.pick(components.filter(({ keys }) => keys?.length > 1));
    if (component) removed.push({ name: component.name, keys: [component.keys.pop()], destroy: random.chance(0.8) });
  },
  removeComponent({ components, removed }, { random }) {
    if (components.length < 3) return;
    const [component] = components.splice(random.below(components.length), 1);
    for (const other of components) other.upstream = other.upstream.filter((each) => each.name !== component.name);
    removed.push({ ...component, destroy: random.chance(0.8) });
  },
};

const editNames = [...Object.keys(edits), "release", "releaseAll", "removeComponent"];

function upstreamAmong(components, random) {
  const ways = ["input", "input", "local", "depends_on"];
  return components.filter(() => random.chance(0.55)).map(({ name }) => ({ name, way: random.pick(ways) }));
}

function resourceIn({ resources }, { random, nameFor }) {
  return {
    name: nameFor("r"),
    form: random.pick(forms),
    reads: random.pick(sources),
    after: random.chance(0.7) ? resources.at(-1)?.name : undefined,
    isReplaced: random.chance(0.6),
    createsFirst: random.chance(0.25),
  };
}

/** Takes away an instance that has objects, if there is one, and writes no block for it. */
function dropUnclaimed({ components }, { random }) {
  const component = random.pick(components.filter(({ resources }) => resources.some(({ form }) => form !== "counted")));
  if (component?.keys) component.keys.pop();
  else if (component) component.keys = ["new"];
}
