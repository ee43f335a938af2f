// Lists the npm packages whose code is in the bundles: with their licences for people, and as data for a release.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

export interface BundledPackage {
  readonly name: string;
  readonly version: string;
  readonly license: string | undefined;
}

export const licenseSeparator = `\n\n${"=".repeat(80)}\n`;

/** A longer text, such as the Apache licence of dozens of packages, is given once. */
const longText = 5000;

/** Write both lists into `outdir`. `modules` are the paths of all bundled files. */
export function writeThirdPartyLists(modules: readonly string[], outdir: string): void {
  const folders = modules.map((id) => /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/"))?.[0]);
  const described = [...new Set(folders)].filter((folder) => folder !== undefined).map(describePackage);
  const byRelease = new Map(described.map((found) => [`${found.name} ${found.version}`, found]));
  const packages = [...byRelease.keys()].sort().flatMap((release) => byRelease.get(release) ?? []);

  const heading = "landform's bundles contain code from these packages. The npm registry has their sources.";
  const firstUsers = new Map<string, string>();
  const sections = packages.map(({ name, version, license, terms }) => {
    const first = terms.length > longText ? firstUsers.get(terms) : undefined;
    firstUsers.set(terms, first ?? `${name} ${version}`);
    const text = first === undefined ? terms : `Its licence and notices are word for word those of ${first}, above.`;
    return `${name} ${version} (${license})\n\n${text}`;
  });
  writeFileSync(path.join(outdir, "THIRD-PARTY-LICENSES.txt"), `${[heading, ...sections].join(licenseSeparator)}\n`);
  writeFileSync(path.join(outdir, "third-party.json"), JSON.stringify(packages, ["name", "version", "license"]));
}

function describePackage(folder: string): BundledPackage & { readonly terms: string } {
  const read = (file: string): string => readFileSync(path.join(folder, file), "utf8").trim();
  const { name, version, license, licenses, author } = JSON.parse(read("package.json"));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice|copying)/i.test(file))
    .map(read);
  const credit = `The package has no licence file. Its author is ${author?.name ?? author ?? "not named"}.`;
  const identifier = license ?? licenses?.map(({ type }: { type: string }) => type).join(" OR ");
  return { name, version, license: identifier, terms: texts.length > 0 ? texts.join("\n\n") : credit };
}
