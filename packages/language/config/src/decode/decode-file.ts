import type { DiagnosticSink } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type Block, type Body, type BodySchema, contentOf } from "@landform/hcl";
import type { ActionBlock } from "../action.js";
import { requiredVersionsIn } from "../load/version-requirements.js";
import type { LocalConfig, MovedConfig, RemovedConfig, VersionRequirement } from "../module.js";
import { checkExperiments } from "./check-experiments.js";
import { decodeAction } from "./decode-action.js";
import { type CheckBlock, decodeCheck } from "./decode-check.js";
import type { DecodeContext } from "./decode-context.js";
import { decodeImport, type ImportBlock } from "./decode-import.js";
import { checkLanguageBlock } from "./decode-language.js";
import { checkListNames, decodeList } from "./decode-list.js";
import { decodeLocals } from "./decode-locals.js";
import { decodeModuleCall, type ModuleCallBlock } from "./decode-module-call.js";
import { decodeMoved } from "./decode-moved.js";
import { decodeOutput, type OutputBlock } from "./decode-output.js";
import { decodeProvider, type ProviderBlock } from "./decode-provider.js";
import { decodeRemoved } from "./decode-removed.js";
import { decodeResource } from "./decode-resource.js";
import { decodeTerraform, type TerraformBlock } from "./decode-terraform.js";
import { decodeVariable, type VariableBlock } from "./decode-variable.js";
import type { ResourceBlock } from "./resource-block.js";
import { withFeatureNotes } from "./unsupported-features.js";

/** What one file declares, in source order by kind of block. */
export interface DecodedFile {
  readonly requiredVersions: readonly VersionRequirement[];
  readonly terraform: readonly TerraformBlock[];
  readonly providers: readonly ProviderBlock[];
  readonly variables: readonly VariableBlock[];
  readonly locals: readonly LocalConfig[];
  readonly outputs: readonly OutputBlock[];
  readonly moduleCalls: readonly ModuleCallBlock[];
  readonly resources: readonly ResourceBlock[];
  readonly actions: readonly ActionBlock[];
  readonly checks: readonly CheckBlock[];
  readonly moved: readonly Ranged<MovedConfig>[];
  readonly removed: readonly Ranged<RemovedConfig>[];
  readonly imports: readonly Ranged<ImportBlock>[];
}

/** A block that is reported in override files whether or not it could be decoded. */
interface Ranged<T> {
  readonly block: Block;
  readonly decoded: T | undefined;
}

const commonBlocks = [
  { type: "required_providers", labels: [] },
  { type: "provider", labels: ["name"] },
  { type: "variable", labels: ["name"] },
  { type: "locals", labels: [] },
  { type: "output", labels: ["name"] },
  { type: "module", labels: ["name"] },
  { type: "resource", labels: ["type", "name"] },
  { type: "data", labels: ["type", "name"] },
  { type: "ephemeral", labels: ["type", "name"] },
  { type: "moved", labels: [] },
  { type: "import", labels: [] },
  { type: "check", labels: ["name"] },
  { type: "removed", labels: [] },
  { type: "terraform", labels: [] },
];

function fileSchema({ dialect }: DecodeContext): BodySchema {
  const language = hasFeature(dialect, "languageBlock") ? [{ type: "language", labels: [] }] : [];
  const action = hasFeature(dialect, "actions") ? [{ type: "action", labels: ["type", "name"] }] : [];
  return { attributes: [], blocks: [...language, ...commonBlocks, ...action] };
}

/** Decode the top level of a configuration file. What is wrong in one block leaves the others as they are. */
export function decodeFile(body: Body, filename: string, context: DecodeContext, diags: DiagnosticSink): DecodedFile {
  const file = emptyFile(requiredVersionsIn(body, filename, context, diags));
  if (hasFeature(context.dialect, "languageEditions")) checkExperiments(body, diags);
  const content = contentOf(body, fileSchema(context), withFeatureNotes("file", context, diags));
  for (const block of content.blocks) decodeBlock(block, file, context, diags);
  return file;
}

const queryFile: BodySchema = {
  attributes: [],
  blocks: [
    { type: "list", labels: ["type", "name"] },
    { type: "provider", labels: ["name"] },
    { type: "variable", labels: ["name"] },
    { type: "locals", labels: [] },
  ],
};

/** Decode the top level of a `.tfquery.hcl` or `.tfquery.json` file. */
export function decodeQueryFile(body: Body, context: DecodeContext, diags: DiagnosticSink): DecodedFile {
  const file = emptyFile([]);
  for (const block of contentOf(body, queryFile, diags).blocks) decodeBlock(block, file, context, diags);
  checkListNames(file.resources, diags);
  return file;
}

type FileDraft = { readonly [Key in keyof DecodedFile]: DecodedFile[Key][number][] };

export function emptyFile(requiredVersions: readonly VersionRequirement[]): FileDraft {
  return {
    requiredVersions: [...requiredVersions],
    terraform: [],
    providers: [],
    variables: [],
    locals: [],
    outputs: [],
    moduleCalls: [],
    resources: [],
    actions: [],
    checks: [],
    moved: [],
    removed: [],
    imports: [],
  };
}

function decodeBlock(block: Block, file: FileDraft, context: DecodeContext, diags: DiagnosticSink): void {
  switch (block.type) {
    case "terraform":
      file.terraform.push(decodeTerraform(block, context, diags));
      return;
    case "language":
      checkLanguageBlock(block, context, diags);
      return;
    case "required_providers":
      diags.add({
        severity: "error",
        summary: "Invalid required_providers block",
        detail: "required_providers is not a top-level block. Move it into a terraform { ... } block.",
        subject: block.typeRange,
      });
      return;
    case "provider": {
      const provider = decodeProvider(block, context, diags);
      if (provider !== undefined) file.providers.push(provider);
      return;
    }
    case "variable":
      file.variables.push(decodeVariable(block, context, diags));
      return;
    case "locals":
      file.locals.push(...decodeLocals(block, diags));
      return;
    case "output":
      file.outputs.push(decodeOutput(block, context, diags));
      return;
    case "module":
      file.moduleCalls.push(decodeModuleCall(block, context, diags));
      return;
    case "resource":
      file.resources.push(decodeResource(block, "managed", context, diags));
      return;
    case "data":
    case "ephemeral":
      file.resources.push(decodeResource(block, block.type, context, diags));
      return;
    case "action":
      file.actions.push(decodeAction(block, context, diags));
      return;
    case "list":
      file.resources.push(decodeList(block, context, diags));
      return;
    case "check": {
      const check = decodeCheck(block, context, diags);
      if (check !== undefined) file.checks.push(check);
      return;
    }
    case "moved":
      file.moved.push({ block, decoded: decodeMoved(block, context, diags) });
      return;
    case "removed":
      file.removed.push({ block, decoded: decodeRemoved(block, context, diags) });
      return;
    case "import":
      file.imports.push({ block, decoded: decodeImport(block, context, diags) });
  }
}
