// Packs editors/vscode as a .vsix: a ZIP file with two XML manifests, and the extension in the folder `extension`.
import fs from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { build, type OutputChunk } from "rolldown";
import yazl from "yazl";
import { type BundledPackage, licenseSeparator, writeThirdPartyLists } from "./third-party-licenses.ts";
import { releaseVersion } from "./workspace.ts";

export interface Executable {
  readonly file: string;
  /** Node's names for its platform and architecture, such as `linux-x64`. */
  readonly system: string;
  /** The text of all its licences. */
  readonly license: string;
}

interface ExtensionRequest {
  readonly root: string;
  readonly scratch: string;
  readonly executable: Executable | undefined;
  readonly output: string;
}

interface ExtensionManifest {
  readonly name: string;
  readonly version: string;
  readonly publisher: string;
  readonly displayName: string;
  readonly description: string;
  readonly keywords: readonly string[];
  readonly categories: readonly string[];
  readonly engines: { readonly vscode: string };
}

/** Write the extension to `output`, with the executable, if any, as its server. Returns the npm packages in the client. */
export async function buildExtension({
  root,
  scratch,
  executable,
  output,
}: ExtensionRequest): Promise<BundledPackage[]> {
  const source = path.join(root, "editors", "vscode");
  const read = (...names: string[]): string => fs.readFileSync(path.join(...names), "utf8");
  const client = await bundleClient(source);
  writeThirdPartyLists(client.moduleIds, scratch);
  const manifest = { ...JSON.parse(read(source, "package.json")), version: releaseVersion(root) };
  const terms = [
    `${read(root, "LICENSE")}\n${read(root, "NOTICE")}`,
    read(scratch, "THIRD-PARTY-LICENSES.txt"),
    "The licences of the language server are in server/LICENSE.txt.\n",
  ];

  const archive = new yazl.ZipFile();
  const add = (name: string, text: string): void => archive.addBuffer(Buffer.from(text), name, { mode: 0o100644 });
  add("[Content_Types].xml", contentTypes);
  add("extension.vsixmanifest", packageManifest(manifest));
  add("extension/package.json", JSON.stringify(manifest, null, 2));
  add("extension/extension.cjs", client.code);
  add("extension/LICENSE.txt", terms.join(licenseSeparator));
  for (const name of ["README.md", "grammar.json", "language-configuration.json"])
    add(`extension/${name}`, read(source, name));
  if (executable !== undefined) {
    const { file, system, license } = executable;
    archive.addFile(file, `extension/server/${system}/${path.basename(file)}`, { mode: 0o100755 });
    add("extension/server/LICENSE.txt", license);
  }
  archive.end();
  await pipeline(archive.outputStream, fs.createWriteStream(output));
  return JSON.parse(read(scratch, "third-party.json"));
}

async function bundleClient(source: string): Promise<OutputChunk> {
  const { output } = await build({
    input: path.join(source, "src", "extension.ts"),
    platform: "node",
    external: ["vscode"],
    // The client runs on the Node of the oldest editor that the manifest allows.
    transform: { target: "node20.19", define: { "import.meta.dirname": "__dirname" } },
    write: false,
    output: { format: "cjs", minify: true, keepNames: true },
  });
  return output[0];
}

const types = {
  ".cjs": "application/javascript",
  ".exe": "application/octet-stream",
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

function packageManifest(manifest: ExtensionManifest): string {
  const { name, version, publisher, displayName, description, keywords, categories, engines } = manifest;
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
