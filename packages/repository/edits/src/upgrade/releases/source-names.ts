import { formatProvider } from "@landform/addrs";
import type { Dependency } from "./dependency.js";

/**
 * The normalized name of a dependency's package, such as `acme/vpc/aws`, `github.com/acme/modules` or `hashicorp/aws`.
 */
export function packageName({ address, fetchedFrom }: Pick<Dependency, "address" | "fetchedFrom">): string {
  return fetchedFrom.kind === "provider" ? address : splitSource(address).name;
}

/**
 * Whether `text` matches a dependency's source, or the end of it. Without `//DIRECTORY`, it matches all modules of a
 * package.
 */
export function hasSource(dependency: Dependency, text: string): boolean {
  const { fetchedFrom, subdirectory } = dependency;
  const wanted = splitSource(text);
  if (wanted.subdirectory !== undefined && wanted.subdirectory !== normalizeSubdirectory(subdirectory)) return false;
  if (fetchedFrom.kind === "provider") return `/${formatProvider(fetchedFrom.provider)}`.endsWith(`/${wanted.name}`);
  if (fetchedFrom.kind === "git") return `/${packageName(dependency)}`.endsWith(`/${wanted.name}`);
  // Require at least two segments, because the last one alone, such as `aws`, would name a provider.
  const { hostname, namespace, name, targetSystem } = fetchedFrom.source;
  return wanted.name.includes("/") && `/${hostname}/${namespace}/${name}/${targetSystem}`.endsWith(`/${wanted.name}`);
}

function splitSource(text: string): { readonly name: string; readonly subdirectory: string | undefined } {
  const bare = text
    .replace(/\?.*/s, "")
    .replace(/^git::/, "")
    .replace(/^(?:tfr:\/\/\/?|\w+:\/\/)/, "")
    .replace(/^[^/@]+@([^/:]+)(?::(?!\d+\/))?\/?/, "$1/");
  const [name = "", subdirectory] = bare.split("//");
  return {
    name: name.replace(/(?:\.git)?\/?$/, ""),
    subdirectory: subdirectory && normalizeSubdirectory(subdirectory),
  };
}

function normalizeSubdirectory(directory: string): string {
  return directory.replace(/^\.(?:\/|$)|\/$/g, "");
}
