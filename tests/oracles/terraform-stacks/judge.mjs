// Compares what landform and Terraform's runtime made of a story. Each side has an outcome for each step:
//
// - `errors`: the summaries
// - `objects` and `outputs`: what the state has afterwards
// - `events`: the "start" and the "end" of each change to an object, in order
// - `createdFirst`: the addresses whose new object came before the destruction of the old one
import { isDeepStrictEqual } from "node:util";
import { filesOf } from "./code.mjs";

/** The outcomes of the steps on one side. */
export async function play(steps, deployment, zoneFile) {
  const outcomes = [];
  for (const { command, stack } of steps) {
    deployment.write(filesOf(stack, zoneFile));
    outcomes.push(await deployment.run(command));
  }
  return outcomes;
}

/** One line for each difference. */
export function judge(steps, ours, theirs) {
  return steps.flatMap((step, index) => {
    const [our, their] = [ours[index], theirs[index]];
    const hasFailed = their.errors.length > 0;
    const former = formerOrder(steps, ours, index);
    const mayLag = (address) => hasFailed && waitsForFailure(address, steps, index);
    const wasLate = (address) =>
      index > 0 && ours[index - 1].errors.length > 0 && waitsForFailure(address, steps, index - 1);
    const objectsOf = (outcomes) => describeObjects(outcomes, index, (address) => !mayLag(address));
    const createdFirst = ({ createdFirst }) => createdFirst.filter((address) => !wasLate(address));
    const differences = [
      ...(hasFailed === our.errors.length > 0 ? [] : [`errors: [${our.errors}] and not [${their.errors}]`]),
      ...compare("object", objectsOf(ours), objectsOf(theirs)),
      ...(hasFailed ? [] : compare("created first", createdFirst(our), createdFirst(their))),
      ...(hasFailed || isDeepStrictEqual(our.outputs, their.outputs) ? [] : ["outputs"]),
      ...brokenOrders(our.events, [...configuredOrder(step), ...former]).map((pair) => `order: ${pair}`),
      // This shows that the expected order is the runtime's.
      ...brokenOrders(their.events, configuredOrder(step)).map((pair) => `the runtime's order: ${pair}`),
    ];
    return differences.map((difference) => `step ${index + 1}, ${difference}`);
  });
}

/** The IDs are random, so they only show whether an object is still the one of the step before. */
function describeObjects(outcomes, index, counts) {
  const earlier = new Set(outcomes[index - 1]?.objects.map(({ id }) => id));
  return outcomes[index].objects
    .filter(({ address }) => counts(address))
    .map(({ address, isDeposed, id, input, triggers }) =>
      [address, isDeposed && "deposed", earlier.has(id) ? "old" : "new", input, triggers].filter(Boolean).join(" "),
    );
}

function compare(subject, ours, theirs) {
  const only = (side, these, others) =>
    these.filter((each) => !others.includes(each)).map((each) => `${subject} only in ${side}: ${each}`);
  return [...only("landform", ours, theirs), ...only("the runtime", theirs, ours)];
}

const instancesOf = ({ name, keys }) => keys?.map((key) => `module.${name}["${key}"]`) ?? [`module.${name}`];
const instanceOf = (address) => address.split(".", 2).join(".");

/** The names of all components that each one depends on. */
function upstreamIn({ components }) {
  const upstream = new Map();
  for (const component of components)
    upstream.set(component.name, new Set(component.upstream.flatMap(({ name }) => [name, ...upstream.get(name)])));
  return upstream;
}

/** Pairs of instances: one, and a dependent of it. */
function dependenciesIn(stack) {
  const upstream = upstreamIn(stack);
  return stack.components.flatMap((dependent) =>
    stack.components
      .filter(({ name }) => upstream.get(dependent.name).has(name))
      .flatMap(instancesOf)
      .flatMap((instance) => instancesOf(dependent).map((other) => [instance, other])),
  );
}

/** Pairs of instances, of which the first must be done before the second starts. */
function configuredOrder({ command, stack }) {
  return dependenciesIn(stack).map((pair) => (command === "destroy" ? pair.toReversed() : pair));
}

/** The deliberate difference: an instance that is removed waits for those whose objects have depended on it. */
function formerOrder(steps, outcomes, index) {
  const before = outcomes[index - 1];
  if (before === undefined || before.errors.length > 0) return [];
  const removed = steps[index].stack.removed.flatMap(instancesOf);
  const withObjects = before.objects.map(({ address }) => instanceOf(address));
  return dependenciesIn(steps[index - 1].stack)
    .filter(([instance, dependent]) => removed.includes(instance) && withObjects.includes(dependent))
    .map((pair) => pair.toReversed());
}

/** Whether an object is of a removed instance with a former dependent that the failure of this step has stopped. */
function waitsForFailure(address, steps, index) {
  const { stack } = steps[index];
  if (index === 0 || !stack.removed.flatMap(instancesOf).includes(instanceOf(address))) return false;
  const broken = stack.components.filter(({ isBroken }) => isBroken).flatMap(instancesOf);
  const skipped = dependenciesIn(stack).flatMap(([instance, dependent]) =>
    broken.includes(instance) ? dependent : [],
  );
  return dependenciesIn(steps[index - 1].stack).some(
    ([instance, dependent]) => instance === instanceOf(address) && [...broken, ...skipped].includes(dependent),
  );
}

function brokenOrders(events, pairs) {
  const instances = events.map(({ address }) => instanceOf(address));
  return pairs
    .filter(([first, second]) => instances.includes(second) && instances.lastIndexOf(first) > instances.indexOf(second))
    .map(([first, second]) => `${second} started before ${first} was done`);
}
