import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { nullValue, type Path, transformValue, unknownValue, type Value } from "@landform/cty";
import { noBytes, quoted } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Provider, ProviderDiagnostic } from "@landform/provider-protocol";
import { type AttributeSchema, attributeType, type BlockSchema, impliedType } from "@landform/schema";
import { unknownAsNull } from "@landform/state";
import { type GivenValues, MockObjects } from "./mock-objects.js";
import { mockValue, terraformTexts, tofuTexts } from "./mock-value.js";

/** What is used for an object instead of asking its provider. */
export interface ResourceMock {
  readonly address: AbsResourceInstance;
  readonly values: GivenValues;
  /** From when on values are known: others are unknown until applied. */
  readonly during: "plan" | "apply";
  readonly dialect: Dialect;
  /** An override block names the object. Without one, it cannot be imported. */
  readonly isOverridden: boolean;
  /** The provider is mocked too, so the real one is not configured. */
  readonly isProviderMocked: boolean;
}

/**
 * A provider that keeps to its schema but does nothing: objects of `block` are what is configured, given or made up.
 * `importConfig` is the configuration of an object that is about to be imported.
 */
export function createMockProvider(
  real: Provider,
  typeName: string,
  block: BlockSchema,
  { address, values, during, dialect, isOverridden, isProviderMocked }: ResourceMock,
  importConfig?: Value,
): Provider {
  const make = (config: Value, isKnown: boolean) => {
    const texts = hasFeature(dialect, "mockTextsByType")
      ? tofuTexts(typeName)
      : terraformTexts(formatAbsResourceInstance(address));
    const makeUp = (schema: AttributeSchema) => {
      const type = attributeType(schema);
      return isKnown ? mockValue(type, texts) : unknownValue(type);
    };
    const objects = new MockObjects(makeUp);
    const given = isKnown ? values : new Map<string, Value>();
    return { object: objects.make(block, config, given), diagnostics: objects.diagnostics };
  };
  const type = impliedType(block);
  return {
    schemas: () => real.schemas(),
    validateProviderConfig: async () => fine,
    configure: async () => fine,
    validateResourceConfig: (request) => real.validateResourceConfig(request),
    upgradeResourceState: (request) => real.upgradeResourceState(request),
    async readResource({ currentState, private: kept, currentIdentity }) {
      return {
        newState: currentState,
        private: kept,
        ...(currentIdentity && { newIdentity: currentIdentity }),
        diagnostics: [],
      };
    },
    async planResourceChange({ config, priorState }) {
      if (config.kind === "null") {
        return { plannedState: nullValue(type), requiresReplace: [], plannedPrivate: noBytes, diagnostics: [] };
      }
      const made = make(config, during === "plan");
      const result = { requiresReplace: [], plannedPrivate: noBytes, diagnostics: made.diagnostics };
      if (hasFeature(dialect, "mocksKnownWhenPlanned")) return { plannedState: made.object, ...result };
      return {
        plannedState: fillUnknown(keepComputed(make(config, false).object, priorState, config), made.object),
        ...result,
      };
    },
    async applyResourceChange({ plannedState, config }) {
      if (config.kind === "null" || during === "plan") {
        return { newState: plannedState, private: noBytes, diagnostics: [] };
      }
      const made = make(config, true);
      const newState = fillUnknown(plannedState, made.object);
      return { newState, private: noBytes, diagnostics: made.diagnostics };
    },
    async importResourceState(request) {
      if (!isProviderMocked && !hasFeature(dialect, "overriddenImportsMocked"))
        return real.importResourceState(request);
      if (!isOverridden || importConfig === undefined) return { imported: [], diagnostics: [notImportable(address)] };
      const { object, diagnostics } = make(unknownAsNull(importConfig), true);
      const { identity } = request;
      return { imported: [{ typeName, state: object, private: noBytes, ...(identity && { identity }) }], diagnostics };
    },
    async moveResourceState() {
      return { targetState: nullValue(type), targetPrivate: noBytes, diagnostics: [notMovable(typeName)] };
    },
    validateDataSourceConfig: (request) => real.validateDataSourceConfig(request),
    async readDataSource({ config }) {
      const { object, diagnostics } = make(config, true);
      return { state: object, diagnostics };
    },
    validateEphemeralConfig: (request) => real.validateEphemeralConfig(request),
    async openEphemeral({ config }) {
      const { object, diagnostics } = make(config, true);
      return { result: object, private: noBytes, diagnostics };
    },
    renewEphemeral: async () => ({ private: noBytes, diagnostics: [] }),
    closeEphemeral: async () => fine,
    upgradeResourceIdentity: (request) => real.upgradeResourceIdentity(request),
    generateResourceConfig: (request) => real.generateResourceConfig(request),
    validateListConfig: (request) => real.validateListConfig(request),
    listResources: (request) => real.listResources(request),
    validateActionConfig: (request) => real.validateActionConfig(request),
    planAction: (request) => real.planAction(request),
    invokeAction: (request) => real.invokeAction(request),
    callFunction: (request) => real.callFunction(request),
    stop: () => real.stop(),
    close: () => real.close(),
  };
}

const fine = { diagnostics: [] };

function notImportable(address: AbsResourceInstance): ProviderDiagnostic {
  const detail = `A mock provider has no existing objects to import. Add an override_resource block whose target is ${formatAbsResourceInstance(address)}.`;
  return { severity: "error", summary: "Invalid import request", detail };
}

function notMovable(typeName: string): ProviderDiagnostic {
  const detail = `Moving is not supported for objects that a test makes up, such as this ${quoted(typeName)}.`;
  return { severity: "error", summary: "Moving is not supported in tests", detail };
}

/** An existing object keeps its computed values. An argument that is unknown stays unknown. */
function keepComputed(planned: Value, prior: Value, config: Value): Value {
  if (prior.kind !== "known") return planned;
  return transformValue(planned, (path, part) =>
    part.kind !== "unknown" || memberAt(config, path)?.kind === "unknown" ? part : (memberAt(prior, path) ?? part),
  );
}

/** `value` with the members of `known` where it is unknown. */
function fillUnknown(value: Value, known: Value): Value {
  return transformValue(value, (path, part) => (part.kind === "unknown" ? (memberAt(known, path) ?? part) : part));
}

/** Follows attributes only. */
function memberAt(object: Value, path: Path): Value | undefined {
  let at: Value | undefined = object;
  for (const step of path) {
    at = at?.kind === "known" && at.raw instanceof Map && step.kind === "attribute" ? at.raw.get(step.name) : undefined;
  }
  return at;
}
