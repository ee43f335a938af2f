import { cleanPath, modulePage, parseModuleSource } from "@landform/addrs";
import { type AnalyzedModule, argumentOf, blocksOf, constantText, contentOf, keyName } from "@landform/analysis";
import type { SourceRange } from "@landform/diagnostics";
import type { Block } from "@landform/hcl";
import type { DocumentLink } from "vscode-languageserver";
import { type Document, uriOf } from "../workspace/document.js";
import { fileAt } from "../workspace/owners.js";
import type { Workspace } from "../workspace/workspace.js";
import { lockedPage } from "./locked-page.js";
import { moduleOf, providerNamed } from "./site.js";

/** Links module sources and providers. The page of a resource type is in its hover, where it underlines nothing. */
export async function linksIn(document: Document, workspace: Workspace): Promise<DocumentLink[]> {
  if (document.file.body.kind !== "native" || !/^(?:configuration|test)$/.test(document.kind)) return [];
  const { body } = document.file;
  const module = await moduleOf(document, undefined, workspace);
  const found: DocumentLink[] = [];
  const add = (range: SourceRange | undefined, target: string | undefined): void => {
    if (range && target) found.push({ range: document.rangeOf(range), target });
  };
  const pageOf = (name: string) => lockedPage({ workspace, module }, providerNamed(module, name));
  const bodies = [body, ...blocksOf(body, "run").map((run) => run.body)];
  for (const call of bodies.flatMap((each) => blocksOf(each, "module")))
    add(argumentOf(call.body, "source")?.range, await moduleTarget(call, module, workspace));
  for (const { labels, labelRanges } of blocksOf(body, "provider"))
    add(labelRanges[0], labels[0] && (await pageOf(labels[0])));
  const requirements = blocksOf(body, "terraform").flatMap((each) => blocksOf(each.body, "required_providers"));
  for (const { name, nameRange, expression } of requirements.flatMap((each) => contentOf(each.body).attributes)) {
    const source = expression.kind === "object" && expression.items.find(({ key }) => keyName(key) === "source");
    add(source ? source.value.range : nameRange, await pageOf(name));
  }
  return found;
}

async function moduleTarget(
  { body, labels }: Block,
  module: AnalyzedModule,
  workspace: Workspace,
): Promise<string | undefined> {
  const { dialect } = module.surroundings;
  const source = parseModuleSource(constantText(argumentOf(body, "source")) ?? "", dialect.registryHost);
  if (source.kind === "registry") return modulePage(source, module.root.children.get(labels[0] ?? "")?.version);
  if (source.kind === "remote") {
    const [, host, repository] =
      /^git::(?:https:\/\/|ssh:\/\/git@)([\w.-]+)\/([\w./-]+?)(?:\.git)?(?:\?|$)/.exec(source.address) ?? [];
    return host && `https://${host}/${repository}`;
  }
  const file =
    source.kind === "local" ? await fileAt(cleanPath(`${module.directory}/${source.path}`), workspace) : undefined;
  return file && uriOf(file);
}
