import {
  type AbsProviderConfig,
  type AbsResourceInstance,
  formatAbsProviderConfig,
  type InstanceKey,
  resourcesEqual,
} from "@landform/addrs";
import {
  anyKey,
  type KeyPattern,
  type MockProvider,
  type OverrideResource,
  type OverrideTarget,
} from "@landform/config";
import type { Value } from "@landform/cty";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { ResourceMock } from "./mock-provider.js";

/** What a test puts in the place of real objects and providers. */
export class Mocks {
  readonly #overrides: readonly OverrideResource[];
  readonly #mocks: ReadonlyMap<string, MockProvider>;
  readonly #dialect: Dialect;

  /** `mocks` by `formatAbsProviderConfig`. */
  constructor(overrides: readonly OverrideResource[], mocks: ReadonlyMap<string, MockProvider>, dialect: Dialect) {
    this.#overrides = overrides;
    this.#mocks = mocks;
    this.#dialect = dialect;
  }

  isMocked(provider: AbsProviderConfig): boolean {
    return this.#mocks.has(formatAbsProviderConfig(provider));
  }

  /** What is used for an instance; `undefined`: its provider is asked. */
  for(address: AbsResourceInstance, provider: AbsProviderConfig): ResourceMock | undefined {
    const mock = this.#mocks.get(formatAbsProviderConfig(provider));
    const own = mostSpecific(this.#overrides, address);
    if (own === undefined && mock === undefined) return undefined;
    const override = own ?? mostSpecific(mock?.overrides ?? [], address);
    const { mode, type } = address.resource;
    const given = override ?? mock?.defaults.find((defaults) => defaults.mode === mode && defaults.type === type);
    const during = given?.during ?? (own === undefined ? mock?.during : undefined);
    const dialect = this.#dialect;
    return {
      address,
      values: given?.values ?? noValues,
      during: during ?? (hasFeature(dialect, "mocksKnownWhenPlanned") ? "plan" : "apply"),
      dialect,
      isOverridden: override !== undefined,
      isProviderMocked: mock !== undefined,
    };
  }
}

const noValues: ReadonlyMap<string, Value> = new Map();

/** Of the blocks that name an instance, the one that gives keys where others leave them open, outermost first. */
function mostSpecific(
  overrides: readonly OverrideResource[],
  address: AbsResourceInstance,
): OverrideResource | undefined {
  let best: OverrideResource | undefined;
  for (const override of overrides) {
    if (!names(override.target, address)) continue;
    if (best === undefined || isMoreSpecific(override.target, best.target, address)) best = override;
  }
  return best;
}

function names({ module, resource, key }: OverrideTarget, address: AbsResourceInstance): boolean {
  if (!resourcesEqual(resource, address.resource) || module.length !== address.module.length) return false;
  const inModule = module.every((step, index) => {
    const other = address.module[index];
    return other?.name === step.name && fits(step.key, other.key);
  });
  return inModule && fits(key, address.key);
}

/** Without a key, a target stands for all instances. */
function fits(pattern: KeyPattern, key: InstanceKey): boolean {
  return pattern === undefined || pattern === anyKey || pattern === key;
}

/** Does `one` give a key where `other` first leaves one open? Both name the instance. */
function isMoreSpecific(one: OverrideTarget, other: OverrideTarget, address: AbsResourceInstance): boolean {
  const keys = [...address.module.map((step) => step.key), address.key];
  const [ofOne, ofOther] = [one, other].map(({ module, key }) => [...module.map((step) => step.key), key]);
  const differing = keys.findIndex((key, index) => (ofOne?.[index] === key) !== (ofOther?.[index] === key));
  return ofOne?.[differing] === keys[differing] && differing >= 0;
}
