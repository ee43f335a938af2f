import path from "node:path";
import {
  formatProvider,
  isProviderSourceError,
  type Provider,
  parseProviderSource,
  parseVersion,
} from "@landform/addrs";
import {
  type Diagnostic,
  DiagnosticList,
  type DiagnosticSink,
  isRecord,
  messageOf,
  quoted,
  type WithDiagnostics,
} from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ProviderDefinition } from "@landform/provider-sdk";
import { type Environment, programEnvironment } from "@landform/system";
import { type Loader, UnawaitedWork } from "@landform/typescript";
import { StrayErrors } from "../stray-errors.js";
import { openLoader, timeLimitMs } from "../typescript-loader.js";
import { catchStrayErrors } from "./catch-stray-errors.js";
import { guardProvider, strayErrorHandler } from "./guard-provider.js";

export interface ProviderModule {
  readonly address: Provider;
  /** The name of an npm package, or a path that starts with `./` or `../`, or an absolute one. */
  readonly specifier: string;
  /** Where `specifier` is resolved. */
  readonly directory: string;
}

export interface SourceProvider extends ProviderModule {
  readonly exportName: string;
  readonly definition: ProviderDefinition;
}

export interface LoadedProviders {
  readonly providers: readonly SourceProvider[];
  /** The files that diagnostics may point into. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
  readonly strayErrors?: StrayErrors;
}

/** Load the providers that the `package.json` at `file` lists. `text` is its content. */
export async function loadListedProviders(
  file: string,
  text: string,
  { dialect, env }: { readonly dialect: Dialect; readonly env: Environment },
): Promise<WithDiagnostics<LoadedProviders>> {
  const diags = new DiagnosticList();
  const loaded = await loadProviders(parseList(file, text, dialect, diags), env);
  return { ...loaded, diagnostics: [...diags.items, ...loaded.diagnostics] };
}

export async function loadProviders(
  modules: readonly ProviderModule[],
  env: Environment,
): Promise<WithDiagnostics<LoadedProviders>> {
  const diags = new DiagnosticList();
  const unawaitedWork = new UnawaitedWork();
  const loader = await openLoader(env, { env: programEnvironment(env), unawaitedWork });
  const providers: SourceProvider[] = [];
  const timeoutMs = timeLimitMs(env);
  const errors = new StrayErrors(() => unawaitedWork.finish(timeoutMs / 10));
  for (const module of modules) {
    const guard = {
      name: formatProvider(module.address),
      files: loader.files,
      isolation: loader.isolation,
      errors,
      graceMs: timeoutMs / 3,
    };
    const { value: exports, diagnostics } = await errors.during(() =>
      catchStrayErrors(strayErrorHandler(guard), () => importModule(module, loader, timeoutMs)),
    );
    diags.addAll(diagnostics);
    const provider = exports && exportedProvider(module, exports, diags);
    if (provider === undefined) continue;
    const { definition } = provider;
    providers.push({
      ...provider,
      definition: {
        ...definition,
        open: (log) =>
          guardProvider(
            loader.isolation.run(() => definition.open(log)),
            guard,
          ),
      },
    });
  }
  loader.isolation.warnOfLeftovers(loader.files.sources.values());
  return { value: { providers, sources: loader.files.sources, strayErrors: errors }, diagnostics: diags.items };
}

function parseList(file: string, text: string, dialect: Dialect, diags: DiagnosticSink): readonly ProviderModule[] {
  const invalid = (problem: string): readonly never[] => {
    const detail = `${file}: ${problem}\n\nList providers by their source addresses:\n  "landform": { "providers": { "example.com/acme/notes": "./provider.ts" } }`;
    diags.add({ severity: "error", summary: "Invalid provider list", detail });
    return [];
  };
  let manifest: unknown;
  try {
    manifest = JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch (error) {
    return invalid(messageOf(error));
  }
  if (!isRecord(manifest) || manifest.landform === undefined) return [];
  const { landform: settings } = manifest;
  if (!isRecord(settings) || !isRecord(settings.providers)) return invalid('"landform" has no object "providers".');
  return Object.entries(settings.providers).flatMap(([source, specifier]): readonly ProviderModule[] => {
    const address = parseProviderSource(source, dialect.registryHost);
    if (isProviderSourceError(address)) return invalid(`${quoted(source)} is not a provider's source address.`);
    if (typeof specifier !== "string" || specifier === "")
      return invalid(`The value for ${quoted(source)} is neither a path nor the name of a package.`);
    return [{ address, specifier, directory: path.dirname(file) }];
  });
}

async function importModule({ address, specifier, directory }: ProviderModule, loader: Loader, timeoutMs: number) {
  const what = `The provider ${formatProvider(address)}`;
  if (path.isAbsolute(specifier)) return loader.load(specifier, { what, timeoutMs });
  if (/^\.\.?[/\\]/.test(specifier)) return loader.load(path.join(directory, specifier), { what, timeoutMs });
  // A package is resolved from a file that imports it, which exists only in memory.
  const importer = path.join(directory, `.import-${encodeURIComponent(formatProvider(address))}.ts`);
  const source = Buffer.from(`export const imported = await import(${JSON.stringify(specifier)});`);
  const { value, diagnostics } = await loader.load(importer, { what, timeoutMs, source });
  const outsideImporter = ({ subject, ...rest }: Diagnostic): Diagnostic =>
    subject === undefined || subject.filename === importer ? rest : { ...rest, subject };
  return {
    value: isRecord(value?.imported) ? value.imported : undefined,
    diagnostics: diagnostics.map(outsideImporter),
  };
}

/** The default export or, without one, the only provider that the module exports. */
function exportedProvider(
  module: ProviderModule,
  exports: Readonly<Record<string, unknown>>,
  diags: DiagnosticSink,
): SourceProvider | undefined {
  const found = Object.entries(exports).flatMap(([exportName, definition]) =>
    isDefinition(definition) ? [{ ...module, exportName, definition }] : [],
  );
  const provider = found.length === 1 ? found[0] : found.find(({ exportName }) => exportName === "default");
  if (provider !== undefined && parseVersion(provider.definition.version) !== undefined) return provider;
  const problem =
    provider === undefined
      ? `exports ${found.length === 0 ? "no provider" : "several providers"}. Write "export default defineProvider({ … })".`
      : `gives the version ${quoted(provider.definition.version)}. Use one such as "1.2.0".`;
  const detail = `${quoted(module.specifier)}, the source of ${formatProvider(module.address)}, ${problem}`;
  diags.add({ severity: "error", summary: "Invalid provider module", detail });
  return undefined;
}

function isDefinition(value: unknown): value is ProviderDefinition {
  return isRecord(value) && typeof value.open === "function" && typeof value.version === "string";
}
