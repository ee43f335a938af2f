// Packs editors/vscode as a .vsix: a ZIP file with two XML manifests, and the extension in the folder `extension`.
import fs from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { build } from "rolldown";
import yazl from "yazl";
import { licenseSeparator, writeThirdPartyLists } from "./third-party-licenses.mjs";
import { releaseVersion } from "./workspace.mjs";

/** Write the extension to `output`, with the built landform as its server. Returns the npm packages in the client. */
export async function buildExtension({ root, scratch, output }) {
  const source = path.join(root, "editors", "vscode");
  const read = (...names) => fs.readFileSync(path.join(...names), "utf8");
  const client = await bundleClient(source);
  writeThirdPartyLists(client.moduleIds, scratch);
  const manifest = { ...JSON.parse(read(source, "package.json")), version: releaseVersion(root) };
  const terms = [
    `${read(root, "LICENSE")}\n${read(root, "NOTICE")}`,
    read(scratch, "THIRD-PARTY-LICENSES.txt"),
    "The licences of the packages in the language server are in server/dist/THIRD-PARTY-LICENSES.txt.\n",
  ];

  const archive = new yazl.ZipFile();
  const add = (name, text) => archive.addBuffer(Buffer.from(text), name, { mode: 0o100644 });
  add("[Content_Types].xml", contentTypes);
  add("extension.vsixmanifest", packageManifest(manifest));
  add("extension/package.json", JSON.stringify(manifest, null, 2));
  add("extension/extension.cjs", client.code);
  add("extension/LICENSE.txt", terms.join(licenseSeparator));
  for (const name of ["README.md", "grammar.json", "language-configuration.json"])
    add(`extension/${name}`, read(source, name));
  for (const name of serverFiles(root)) archive.addFile(path.join(root, name), `extension/server/${name}`);
  archive.end();
  await pipeline(archive.outputStream, fs.createWriteStream(output));
  return JSON.parse(read(scratch, "third-party.json"));
}

/** The files of the npm package, without its type declarations. */
function serverFiles(root) {
  const below = (folder, recursive) =>
    fs.readdirSync(path.join(root, folder), { recursive }).map((name) => `${folder}/${name.replaceAll(path.sep, "/")}`);
  const code = [...below("dist", false), ...below("dist/lib", true)].filter((name) => /\.c?js$/.test(name));
  return ["package.json", "dist/THIRD-PARTY-LICENSES.txt", ...below("bin", false), ...code];
}

async function bundleClient(source) {
  const { output } = await build({
    input: path.join(source, "src", "extension.ts"),
    platform: "node",
    external: ["vscode"],
    transform: { target: "node20.19", define: { "import.meta.dirname": "__dirname" } },
    write: false,
    output: { format: "cjs", minify: true, keepNames: true },
  });
  return output[0];
}

const types = {
  ".cjs": "application/javascript",
  ".js": "application/javascript",
  ".json": "application/json",
  ".md": "text/markdown",
  ".txt": "text/plain",
  ".vsixmanifest": "text/xml",
};

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${Object.entries(types)
  .map(([extension, type]) => `  <Default Extension="${extension}" ContentType="${type}"/>`)
  .join("\n")}
</Types>
`;

function packageManifest({ name, version, publisher, displayName, description, keywords, categories, engines }) {
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${displayName}</DisplayName>
    <Description xml:space="preserve">${description}</Description>
    <Tags>${keywords.join(",")}</Tags>
    <Categories>${categories.join(",")}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>
      <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value="workspace"/>
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}
