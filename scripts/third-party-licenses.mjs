// Lists the npm packages whose code is in the bundles, with their licences.
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** The text of the list. `bundles` are results of Rolldown's `build`. */
export function thirdPartyLicenses(bundles) {
  const modules = bundles.flatMap(({ output }) => output.flatMap((chunk) => chunk.moduleIds ?? []));
  const folders = modules.map((id) => /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/"))?.[0]);
  const sections = [...new Set(folders)].filter((folder) => folder !== undefined).map(describePackage);
  const heading = "landform's bundles contain code from these packages.";
  return `${[heading, ...new Set(sections.sort())].join(`\n\n${"=".repeat(80)}\n`)}\n`;
}

function describePackage(folder) {
  const read = (file) => readFileSync(path.join(folder, file), "utf8").trim();
  const { name, version, license, licenses, author } = JSON.parse(read("package.json"));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice|copying)/i.test(file))
    .map(read);
  const credit = `The package has no licence file. Its author is ${author?.name ?? author ?? "not named"}.`;
  const identifier = license ?? licenses?.map(({ type }) => type).join(" OR ");
  return [`${name} ${version} (${identifier})`, ...(texts.length > 0 ? texts : [credit])].join("\n\n");
}
