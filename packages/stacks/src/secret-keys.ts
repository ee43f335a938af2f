import { type AbsResourceInstance, formatInstanceKey } from "@landform/addrs";
import { type ModuleNode, secretKeyBlocks } from "@landform/config";
import { createSecretMasker, isPlainWord, type Plan, textsIn } from "@landform/plan";
import type { CauseStep, ReviewedPlan } from "@landform/plan-view/review";
import { hiddenTexts } from "./check-roots.js";
import { formerSecrets, involvesSecrets } from "./former-secrets.js";
import { receivedSecrets } from "./received-secrets.js";
import type { RootLink, RootPlan } from "./roots-plan.js";
import { createKeyMask, type KeyBlocks, type KeyMask, quotedKey } from "./secrets.js";

// Terraform drops sensitivity between states, so it accepts another root's secret as a `for_each` key.

/** The blocks whose keys come from the secrets that `links` carry, and the removed ones, of which nothing can tell. */
export function keyBlocksOf(root: ModuleNode, links: readonly RootLink[], ofMaps?: "withPlainWords"): KeyBlocks {
  const received = receivedSecrets(links);
  if (received === undefined) return undefined;
  const whole = receivedSecrets(links.filter((link) => link.kind !== "variable" || link.hasPlainKeys !== true));
  const [computed, ofSecretMaps] = [secretKeyBlocks(root, received), whole && secretKeyBlocks(root, whole, true)];
  const declared = new Set(blocksIn(root));
  return (block, key) =>
    computed.has(block) ||
    (ofSecretMaps?.has(block) === true && (ofMaps !== undefined || !isPlainWord(key))) ||
    (mayBeBlock.test(block) && !declared.has(block));
}

/** Texts also hold references such as `var.name["key"]`, whose first name is no resource type. */
const mayBeBlock = /^(?:module|[^.]+_[^.]+)\./;

function blocksIn({ module, children }: ModuleNode): readonly string[] {
  const resources = [...module.managedResources.values(), ...module.dataResources.values()];
  return [
    ...resources.map(({ type, name }) => `${type}.${name}`),
    ...[...children].flatMap(([name, child]) => [`module.${name}`, ...blocksIn(child)]),
  ];
}

/** The instance keys in a root's plan that hold secrets of other roots, with the other keys of the same blocks. */
export function secretKeys(root: RootPlan): readonly string[] {
  const { shown, links } = root;
  if (shown === undefined || !involvesSecrets(shown.plan, links)) return [];
  const { variables } = shown.plan;
  const inputs = links.flatMap((link) =>
    link.kind === "variable" && link.secretOutputs?.includes(link.output) ? (variables.get(link.variable) ?? []) : [],
  );
  // A text that is only in doubt says nothing about the keys that it contains.
  const doubtful = new Set(shown.plan.maskedTexts);
  const texts = [...hiddenTexts(root).filter((text) => !doubtful.has(text)), ...inputs.flatMap(textsIn)];
  const { project, plan } = shown;
  const maskKey = createKeyMask(texts, keyBlocksOf(project.root, links));
  // A key that is only in doubt says nothing about the others of its block.
  const former = new Set(formerSecrets(plan, project.root, links).keys);
  return [...new Set([...maskedKeys(plan, (key, block) => (former.has(key) ? key : maskKey(key, block))), ...former])];
}

/** The instance keys in a plan that `maskKey` replaces, with the other keys of the same blocks. */
export function maskedKeys({ changes, drift, deferred }: Plan, maskKey: KeyMask): readonly string[] {
  const planned = [...changes, ...deferred.map(({ change }) => change)];
  const kept = planned.flatMap(({ address, change }) =>
    /^(?:delete|forget)$/.test(change.action) ? [] : keysIn(address),
  );
  // A key that stays in use is judged by the blocks that use it.
  const inUse = new Set(kept.map(({ key }) => key));
  const all = [...planned, ...drift].flatMap(({ address, previousAddress }) =>
    [address, previousAddress].flatMap(keysIn),
  );
  const keys = [...kept, ...all.filter(({ key }) => !inUse.has(key))];
  // The key that a secret replaces was the previous secret.
  const blocks = new Set(keys.filter(({ key, name }) => maskKey(key, name) !== key).map(({ block }) => block));
  return [...new Set(keys.filter(({ block }) => blocks.has(block)).map(({ key }) => key))];
}

function keysIn({ module, resource, key }: AbsResourceInstance) {
  const calls = module.map((call) => ({ ...call, name: `module.${call.name}` }));
  const steps = [...calls, { name: `${resource.type}.${resource.name}`, key }];
  const names = steps.map(({ name }) => name);
  return steps.flatMap(({ key, name }, index) =>
    typeof key === "string" ? { block: names.slice(0, index + 1).join("."), name, key } : [],
  );
}

/** Replaces the `secretKeys` of a root wherever a text has them in an address. */
export function keyMasker(root: RootPlan): (text: string) => string {
  return maskerOfKeys(secretKeys(root));
}

/** Replaces these instance keys wherever a text has them in an address. */
export function maskerOfKeys(keys: readonly string[]): (text: string) => string {
  const placeholders = new Map(
    keys.map((key, index) => [formatInstanceKey(key), `["(sensitive value ${index + 1})"]`]),
  );
  return (text) => (placeholders.size === 0 ? text : text.replace(quotedKey, (key) => placeholders.get(key) ?? key));
}

/** A root's review without its `secretKeys`. */
export function withoutSecretKeys(reviewed: ReviewedPlan, root: RootPlan): ReviewedPlan {
  return withoutKeys(reviewed, secretKeys(root));
}

/** A review with placeholders for these instance keys. */
export function withoutKeys(reviewed: ReviewedPlan, keys: readonly string[]): ReviewedPlan {
  const { details } = reviewed;
  if (details === undefined || keys.length === 0) return reviewed;
  const mask = maskerOfKeys(keys);
  const hidden = new Set(keys);
  // A finding can quote a key outside of an address.
  const { maskMessage } = createSecretMasker(keys.filter((key) => !isPlainWord(key)));
  const maskFinding = (text: string): string => maskMessage(mask(text));
  // A cause that follows a key into a map writes it as an attribute if it can.
  const maskReference = (text: string): string =>
    mask(
      text.replace(/\.([\p{L}\d_-]+)/gu, (step, name: string) =>
        hidden.has(name) && !isPlainWord(name) ? formatInstanceKey(name) : step,
      ),
    );
  type Change = Parameters<typeof details.causesOf>[0];
  const originals = new Map<Change, Change>();
  const maskChange = (change: Change): Change => {
    const { address, previous_address: previous, module_address: module, index } = change;
    const key = typeof index === "string" ? formatInstanceKey(index) : "";
    const masked = {
      ...change,
      address: mask(address),
      ...(previous && { previous_address: mask(previous) }),
      ...(module && { module_address: mask(module) }),
      ...(mask(key) !== key && { index: mask(key).slice(2, -2) }),
    };
    originals.set(masked, change);
    return masked;
  };
  const maskStep = ({ text, address, steps, ...rest }: CauseStep): CauseStep => ({
    ...rest,
    text: maskReference(text),
    ...(address && { address: mask(address) }),
    ...(steps && { steps: steps.map(maskStep) }),
  });
  const { document, dependencies } = details;
  const { resource_changes: changes, resource_drift: drift, deferred_changes: deferred } = document;
  return {
    ...reviewed,
    notes: reviewed.notes.map(mask),
    findings: reviewed.findings.map((each) => ({
      ...each,
      summary: maskFinding(each.summary),
      detail: maskFinding(each.detail),
      ...(each.address !== undefined && { address: mask(each.address) }),
    })),
    details: {
      ...details,
      document: {
        ...document,
        ...(changes && { resource_changes: changes.map(maskChange) }),
        ...(drift && { resource_drift: drift.map(maskChange) }),
        ...(deferred && {
          deferred_changes: deferred.map((each) => ({ ...each, resource_change: maskChange(each.resource_change) })),
        }),
      },
      causesOf: (change) => details.causesOf(originals.get(change) ?? change).map(maskStep),
      outputCausesOf: (name) => details.outputCausesOf(name).map(maskStep),
      ...(dependencies && {
        dependencies: new Map([...dependencies].map(([address, others]) => [mask(address), others.map(mask)])),
      }),
    },
  };
}
