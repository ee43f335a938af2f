import { existsSync } from "node:fs";
import path from "node:path";
import {
  formatModule,
  formatModuleSource,
  formatProvider,
  isProviderSourceError,
  type ModuleSource,
  type Provider,
  parseModuleSource,
  parseProviderSource,
} from "@landform/addrs";
import { allResources } from "@landform/config";
import { type Diagnostic, quoted, type SourceRange } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { lockFileName, readLockFile } from "@landform/installer";
import type { Picture } from "../picture/picture.js";
import { byPlace, type Search, type Use } from "./find-uses.js";
import { directoryOf, type LinkedRoot, linkedRoots, modulesOf, writtenRange } from "./linked-root.js";

/** A root's use of a provider, or one call of a module. */
export interface SourceUse extends Omit<Use, "doubt"> {
  readonly kind: "provider" | "module";
  /** Without the version, and without credentials. */
  readonly source: string;
  /** The version that is locked or installed. */
  readonly version: string | undefined;
  /** The version constraint, or the `ref` of a repository. */
  readonly constraint: string | undefined;
}

type Found = Omit<SourceUse, "root" | "file" | "line"> & { readonly range: SourceRange };

/** Stands for a registry's host that the question does not name. */
const anyHost = "any.invalid";

/** Whether a text is meant as the source of a provider or a module. An address has a slash only inside a key. */
export function isSource(text: string): boolean {
  return /^[^["]*[/\\]/.test(text) || text === "." || text === "..";
}

/** The roots that use a provider or a module. A local path is relative to `directory`. */
export async function findSourceUses(
  picture: Picture,
  text: string,
  directory: string,
): Promise<Search<SourceUse> | Diagnostic> {
  const provider = parseProviderSource(text, anyHost);
  const isLocal = path.isAbsolute(text) || /^\.\.?(?:[/\\]|$)/.test(text) || existsSync(path.resolve(directory, text));
  const module = parseModuleSource(text, anyHost);
  if (isLocal && !existsSync(path.resolve(directory, text)))
    return { severity: "error", summary: "Module not found", detail: `There is no directory ${quoted(text)}.` };
  if (!isLocal && isProviderSourceError(provider) && module.kind === "moduleSourceError") {
    const detail =
      "This is not the source of a provider or a module, nor a directory. Write it as in a source argument.";
    return { severity: "error", summary: "Invalid source", detail };
  }
  const isWantedModule = (source: ModuleSource, local: string | undefined): boolean =>
    local === undefined
      ? module.kind !== "moduleSourceError" && isSameModule(module, source)
      : isLocal && local === path.resolve(directory, text);
  const isWantedProvider = ({ hostname, namespace, type }: Provider): boolean =>
    !isProviderSourceError(provider) &&
    [anyHost, hostname].includes(provider.hostname) &&
    provider.namespace === namespace &&
    provider.type === type;
  const roots = await linkedRoots(picture);
  const uses: SourceUse[] = [];
  for (const root of roots)
    for (const { range, ...use } of [
      ...(await providerUses(root, isWantedProvider)),
      ...moduleUses(root, isWantedModule),
    ]) {
      const { filename: file, start } = writtenRange(root, range);
      uses.push({ ...use, root: root.source.name, file, line: start.line });
    }
  const gaps = new Map(roots.filter(({ gaps }) => gaps.length > 0).map(({ source, gaps }) => [source.name, gaps]));
  return { uses: uses.sort(byPlace), gaps };
}

/** One use for each provider, at the first place that needs it. */
async function providerUses(root: LinkedRoot, isWanted: (provider: Provider) => boolean): Promise<readonly Found[]> {
  const needs = modulesOf(root).flatMap(({ module }) => [
    ...Array.from(module.requiredProviders.values(), ({ source, range, versionConstraints }) => ({
      provider: source,
      range,
      constraints: versionConstraints,
    })),
    ...[...module.providerConfigs.values()].flatMap(({ name, range, versionConstraint }) => {
      const provider = module.configuredProviders.get(name);
      return provider ? { provider, range, constraints: versionConstraint ? [versionConstraint] : [] } : [];
    }),
    ...[...allResources(module), ...module.actions.values(), ...module.imports].map(({ provider, range }) => ({
      provider,
      range,
      constraints: [],
    })),
  ]);
  const bySource = Map.groupBy(
    needs.filter(({ provider }) => isWanted(provider)),
    ({ provider }) => formatProvider(provider),
  );
  const found: Found[] = [];
  for (const [first, ...others] of bySource.values()) {
    if (first === undefined) continue;
    const { provider, range } = first;
    const written = [first, ...others].flatMap(({ constraints }) => constraints.map((each) => each.constraint));
    const constraint = [...new Set(written)].join(", ") || undefined;
    const lock = await lockOf(root, provider);
    const source = formatProvider(lock?.provider ?? provider);
    found.push({
      kind: "provider",
      address: `provider.${provider.type}`,
      source,
      version: lock?.version,
      constraint,
      range,
    });
  }
  return found;
}

/** A source without a host may have been locked by the other tool, under its registry's host. */
async function lockOf({ source: { options } }: LinkedRoot, provider: Provider) {
  const { value: locks } = await readLockFile(path.join(options.directory, lockFileName));
  const hosts = provider.hostname === options.dialect.registryHost ? [dialects.terraform, dialects.tofu] : [];
  return [provider.hostname, ...hosts.map(({ registryHost }) => registryHost)]
    .map((hostname) => locks.get(formatProvider({ ...provider, hostname })))
    .find((lock) => lock !== undefined);
}

/** `isWanted` also gets the directory of a local module. */
function moduleUses(
  root: LinkedRoot,
  isWanted: (source: ModuleSource, local: string | undefined) => boolean,
): readonly Found[] {
  const calls = modulesOf(root).flatMap((node) =>
    [...node.module.moduleCalls.values()].flatMap((call): readonly Found[] => {
      const { name, sourceAddress, versionConstraint, range } = call;
      if (sourceAddress === undefined) return [];
      const caller = directoryOf(root, node);
      if (
        !isWanted(sourceAddress, sourceAddress.kind === "local" ? path.resolve(caller, sourceAddress.path) : undefined)
      )
        return [];
      const { source, ref } = withoutPin(sourceAddress);
      const [address, version] = [formatModule([...node.path, name]), node.children.get(name)?.version];
      return [{ kind: "module", address, source, version, constraint: versionConstraint?.constraint ?? ref, range }];
    }),
  );
  return [...unitSourceUse(root, isWanted), ...calls];
}

function unitSourceUse(
  { run, source: { options } }: LinkedRoot,
  isWanted: Parameters<typeof moduleUses>[1],
): readonly Found[] {
  if (run?.source.range === undefined) return [];
  const { package: from, subdirectory, range, text = "" } = run.source;
  const use = { kind: "module", address: "terraform.source", version: undefined, range } as const;
  if (from.kind === "local") {
    const isUsed = isWanted(
      { kind: "local", path: text },
      path.join(from.directory, subdirectory).replace(/[/\\]$/, ""),
    );
    return isUsed ? [{ ...use, source: text, constraint: undefined }] : [];
  }
  const parsed = parseModuleSource(from.address, options.dialect.registryHost);
  if (parsed.kind === "moduleSourceError" || parsed.kind === "local") return [];
  const address = { ...parsed, subdirectory };
  const { source, ref } = withoutPin(address);
  const constraint = from.kind === "registry" ? (from.version ?? from.constraint) : ref;
  return isWanted(address, undefined) ? [{ ...use, source, constraint }] : [];
}

/** A question without a subdirectory, a `ref` or a registry's host matches any. */
function isSameModule(wanted: ModuleSource, used: ModuleSource): boolean {
  if (wanted.kind === "local" || used.kind === "local") return false;
  const [wantedPath, usedPath] = [wanted.subdirectory, used.subdirectory].map((each) => each.replace(/^\.$|\/$/, ""));
  if (wantedPath !== "" && wantedPath !== usedPath) return false;
  if (wanted.kind === "remote" && used.kind === "remote") {
    const { ref = withoutPin(used).ref } = withoutPin(wanted);
    return repositoryOf(wanted.address) === repositoryOf(used.address) && ref === withoutPin(used).ref;
  }
  if (wanted.kind === "remote" || used.kind === "remote") return false;
  const nameOf = ({ namespace, name, targetSystem }: typeof used): string =>
    `${namespace}/${name}/${targetSystem}`.toLowerCase();
  return [anyHost, used.hostname].includes(wanted.hostname) && nameOf(wanted) === nameOf(used);
}

/** The host and path of an address, which are the same over HTTPS and SSH. */
function repositoryOf(address: string): string {
  return address.replace(/\?.*/s, "").replace(/^(?:\w+::)?\w+:\/\/(?:[^/]*@)?|(?:\.git)?\/*$/g, "");
}

/** A source as it may be shown, and its `ref`. Its user information and its other parameters may be secrets. */
function withoutPin(source: ModuleSource): { readonly source: string; readonly ref: string | undefined } {
  if (source.kind !== "remote") return { source: formatModuleSource(source), ref: undefined };
  const [address = "", query] = source.address.split("?");
  const shown = formatModuleSource({ ...source, address: address.replace(/(?<=:\/\/)(?!git@)[^/]*@/, "") });
  return { source: shown, ref: new URLSearchParams(query).get("ref") ?? undefined };
}
