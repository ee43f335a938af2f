import {
  formatAbsProviderConfig,
  formatLocalProviderConfig,
  formatModuleInstance,
  formatProvider,
  type LocalProviderConfig,
  type Provider,
} from "@landform/addrs";
import { expressionsInBody } from "@landform/analysis";
import {
  formatOverrideTarget,
  type MockProvider,
  type Module,
  type ModuleNode,
  type OverrideModule,
  type OverrideResource,
  overrideBlock,
  type ProviderConfig,
  type TestFile,
  type TestRun,
} from "@landform/config";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { type Scope, traversalsIn } from "@landform/hcl";
import type { State } from "@landform/state";
import { errorAt, warningAt } from "../diagnostics.js";
import type { TestSetting } from "../operation.js";
import { Mocks } from "../providers/mocks/mocks.js";
import { checkOverrides, idleOverrides } from "./check-overrides.js";
import { outputsGivenTo, overrideOf, wholeOverrides, withOverriddenModules } from "./override-modules.js";
import { providersByName } from "./provider-names.js";
import type { RunConfig, SharedWork } from "./shared-work.js";

/** A configuration as a run wants it. */
export interface TestConfig extends Pick<RunConfig, "config" | "declared"> {
  readonly setting: TestSetting;
}

interface TestConfigInput {
  readonly mainModule: ModuleNode;
  readonly file: TestFile;
  readonly run: TestRun;
  /** For the provider configurations of the file. */
  readonly scope: Scope;
  readonly dialect: Dialect;
  readonly state: State;
  readonly shared: SharedWork;
}

/** The module under test with the providers of the test file, without what is overridden. */
export function testConfig(
  root: ModuleNode,
  { mainModule, file, run, scope, dialect, state, shared }: TestConfigInput,
  diags: DiagnosticSink,
): TestConfig {
  const providers = testProviders(file, run, diags);
  // Terraform says nothing of what a run overrides again.
  const repeats = hasFeature(dialect, "repeatedOverrideWarnings") ? diags : new DiagnosticList();
  const modules = merged(
    run.overrides.modules,
    file.overrides.modules,
    ({ target }) => formatModuleInstance(target),
    repeats,
  );
  const resources = merged(run.overrides.resources, file.overrides.resources, targetName, repeats);
  if (hasFeature(dialect, "overrideTargetsMustExist")) checkOverrides(root, modules, resources, diags);
  else for (const warning of idleOverrides([root], run.overrides)) diags.add(warning);
  // The file may also configure providers for the modules of other runs. Those would not resolve in this module.
  const localNames = Array.from(providers.configs.values(), ({ name }) => name);
  const named = providersByName(localNames, { config: root, mainModule, dialect }, state);
  const configs = [...providers.configs].filter(([, { name }]) => named.has(name));
  const changes = JSON.stringify([
    configs.map(([name]) => name),
    Array.from(named.values(), formatProvider),
    run.providers.map(({ inChild, inParent }) => [inChild, inParent].map(formatLocalProviderConfig)),
    run.overrides.modules.length > 0 ? file.runs.indexOf(run) : null,
  ]);
  const { config, declared, ownProviders } = shared.config(root, changes, () =>
    runConfig(root, new Map(configs), named, modules, dialect),
  );
  const mocks = new Map<string, MockProvider>();
  for (const [{ localName, alias }, mock] of providers.mocks) {
    const provider = named.get(localName);
    if (provider === undefined) continue;
    mocks.set(formatAbsProviderConfig({ module: [], provider, ...(alias !== undefined && { alias }) }), mock);
  }
  const whole = wholeOverrides(root, modules, dialect);
  const setting: TestSetting = {
    mocks: new Mocks(run.name, resources, mocks, dialect),
    outputsOf: (instance) => outputsGivenTo(instance, modules),
    isOverridden: (module) => overrideOf(module, whole) !== undefined,
    providerScope: (provider) => (ownProviders.has(provider) ? scope : undefined),
    graphs: shared.graphs,
    validations: [...ownProviders].some(hasReferences) ? undefined : shared.validations,
  };
  return { config, declared, setting };
}

function runConfig(
  root: ModuleNode,
  providers: ReadonlyMap<string, ProviderConfig>,
  named: ReadonlyMap<string, Provider>,
  overrides: readonly OverrideModule[],
  dialect: Dialect,
): RunConfig {
  const module: Module = {
    ...root.module,
    providerConfigs: new Map([...root.module.providerConfigs, ...providers]),
    providerLocalNames: new Map([...root.module.providerLocalNames, ...named]),
  };
  const declared = { ...root, module };
  const config = withOverriddenModules(declared, overrides, dialect);
  return { config, declared, ownProviders: new Set(providers.values()) };
}

/** Validation knows no variable of the module, but a provider block of the test file sees the values of the run. */
function hasReferences({ body }: ProviderConfig): boolean {
  return expressionsInBody(body).some((expression) => traversalsIn(expression).length > 0);
}

interface TestProviders {
  /** By name in the module. */
  readonly configs: ReadonlyMap<string, ProviderConfig>;
  readonly mocks: readonly (readonly [LocalProviderConfig, MockProvider])[];
}

/** The configurations that the run names, or all that the file has. */
function testProviders(file: TestFile, { providers }: TestRun, diags: DiagnosticSink): TestProviders {
  const configs = new Map<string, ProviderConfig>();
  const mocks: [LocalProviderConfig, MockProvider][] = [];
  const add = (inModule: LocalProviderConfig, config: ProviderConfig) => {
    configs.set(formatLocalProviderConfig(inModule), renamed(config, inModule));
  };
  const addMock = (inModule: LocalProviderConfig, mock: MockProvider) => {
    add(inModule, mockedConfig(mock));
    mocks.push([inModule, mock]);
  };
  if (providers.length === 0) {
    for (const config of file.providers.values()) add(localNameOf(config), config);
    for (const mock of file.mockProviders.values()) addMock(localNameOf(mock), mock);
  }
  for (const { inChild, inParent } of providers) {
    const name = formatLocalProviderConfig(inParent);
    const config = file.providers.get(name);
    const mock = file.mockProviders.get(name);
    if (config !== undefined) add(inChild, config);
    else if (mock !== undefined) addMock(inChild, mock);
    else {
      const detail =
        "The test file has no provider or mock_provider block with this name. Add one, or correct the name.";
      diags.add(errorAt(inParent.nameRange, `Missing provider definition for ${name}`, detail));
    }
  }
  return { configs, mocks };
}

function localNameOf({ name, alias }: { readonly name: string; readonly alias?: string }): LocalProviderConfig {
  return { localName: name, ...(alias !== undefined && { alias }) };
}

function renamed({ alias: _, ...config }: ProviderConfig, { localName, alias }: LocalProviderConfig): ProviderConfig {
  return { ...config, name: localName, ...(alias !== undefined && { alias }) };
}

/** A mocked provider is never given its arguments. */
function mockedConfig({ name, range, forEach }: MockProvider): ProviderConfig {
  const body = { kind: "synthetic", attributes: new Map(), range, endRange: range } as const;
  return { name, body, range, nameRange: range, ...(forEach && { forEach }) };
}

const targetName = ({ target }: OverrideResource) => formatOverrideTarget(target);

/** What the run overrides, and what its file does besides. */
function merged<T extends OverrideModule | OverrideResource>(
  ofRun: readonly T[],
  ofFile: readonly T[],
  nameOf: (override: T) => string,
  diags: DiagnosticSink,
): readonly T[] {
  const names = new Set(ofRun.map(nameOf));
  const others = ofFile.filter((override) => {
    const name = nameOf(override);
    if (!names.has(name)) return true;
    const block = overrideBlock(override);
    const subject = "outputs" in override ? `Module \`${name}\`` : `\`${name}\``;
    const detail = `${subject} has an override in the run block and another at the top of the file. Only the one in the run block is used.`;
    diags.add(warningAt(override.range, `Multiple \`${block}\` blocks for the same address`, detail));
    return false;
  });
  return [...ofRun, ...others];
}
