import { cleanPath } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, nowhere, type SourceRange } from "@landform/diagnostics";
import { withFeatures } from "@landform/dialect";
import type { Body } from "@landform/hcl";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ConfigFiles } from "../load/config-files.js";
import { isComponentFile, isStacksFile } from "../load/file-selection.js";
import { parseFile } from "../load/parse-file.js";
import { addFile, addRequiredProviders } from "../merge/add-file.js";
import type { ModuleDraft } from "../merge/module-draft.js";
import type { BackendConfig } from "../module.js";
import { addComponents } from "./add-components.js";
import { bindComponent } from "./bind-component.js";
import { connectProviders, withStackSources } from "./component-providers.js";
import { decodeStackFile, type StackFile } from "./decode-stack-file.js";
import { checkReferences, renameReferences } from "./stack-references.js";

export interface StackRequest {
  readonly directory: string;
  readonly names: readonly string[];
  readonly files: ConfigFiles;
  readonly sources: Map<string, Uint8Array>;
  readonly deploymentBackend: string | undefined;
}

/** Add what the component files of a Terraform Stack declare to the empty draft of a root module. */
export async function loadStack(
  draft: ModuleDraft,
  request: StackRequest,
  given: DecodeContext,
  diags: DiagnosticSink,
): Promise<void> {
  const context = { ...given, dialect: withFeatures(given.dialect, ["imports_in_modules", "typed_outputs"]) };
  const problems = new DiagnosticList();
  const bodies = await parseComponentFiles(request, problems);
  const decoded = bodies.map((body) => decodeStackFile(body, context, problems));
  for (const file of decoded) addRequiredProviders(draft, file.declarations, problems);
  for (const file of decoded) addFile(draft, file.declarations, context, problems);
  const all = <Key extends Exclude<keyof StackFile, "declarations">>(key: Key) =>
    decoded.flatMap((file): readonly StackFile[Key][number][] => file[key]);
  const components = all("components");
  const stackComponents = addComponents(draft, { components, removals: all("removals") }, problems);
  // A block that was refused or could not be parsed would make the references to it look wrong too.
  if (!problems.hasErrors) checkReferences(all("expressions"), stackComponents.upstream, problems);
  renameReferences(all("expressions"));
  if (request.deploymentBackend !== undefined)
    draft.backend = emptyBackend(request.deploymentBackend, bodies[0]?.endRange ?? nowhere);
  const inputs = new Map(components.map(({ call, inputs }) => [call.name, inputs]));
  draft.stack = {
    stackComponents,
    context,
    bindComponent: (call, module) => bindComponent(call, withStackSources(module, call, draft), inputs),
    connectProviders: (root, sink) => connectProviders(root, context, sink),
  };
  problems.addTo(diags);
}

async function parseComponentFiles(
  { directory, names, files, sources }: StackRequest,
  diags: DiagnosticList,
): Promise<readonly Body[]> {
  const bodies: Body[] = [];
  for (const name of names.filter(isStacksFile).sort()) {
    const path = cleanPath(`${directory}/${name}`);
    if (/\.tfstack\.\w+$/.test(name)) diags.add(betaFile(path));
    if (!isComponentFile(name)) continue;
    const bytes = await files.read(path);
    if (bytes === undefined) {
      const detail = `Cannot read "${path}". Check its permissions and, if it is a link, its target.`;
      diags.add({ severity: "error", summary: "Failed to read file", detail });
      continue;
    }
    // The syntax tree of the same array would be shared with other readers, and `renameReferences` changes it.
    const { value, diagnostics, source } = parseFile(new Uint8Array(bytes), path);
    sources.set(path, source);
    diags.addAll(diagnostics);
    bodies.push(value);
  }
  return bodies;
}

function betaFile(path: string): Diagnostic {
  const detail = `"${path}" has the name that the beta of Terraform Stacks used. Rename it to ${path.replace(/\.tfstack(\.\w+)$/, ".tfcomponent$1")}.`;
  return { severity: "error", summary: "*.tfstack.hcl files are not supported", detail };
}

/** Its arguments come from the roots file, as those of `-backend-config` do. */
function emptyBackend(type: string, range: SourceRange): BackendConfig {
  return { type, body: { kind: "synthetic", attributes: new Map(), range, endRange: range }, range, typeRange: range };
}
