import path from "node:path";
import { isStacksFile, parseFile } from "@landform/config";
import { type DiagnosticSink, fileProblem } from "@landform/diagnostics";
import { type Block, contentOf } from "@landform/hcl";
import type { FileReader } from "../../file-reader.js";
import { rootError } from "../../root.js";

/** The top-level blocks of a Terraform Stack's `*.tfdeploy.hcl` and `*.tfdeploy.json` files. */
export interface DeploymentFiles {
  /** The blocks with labels by their addresses, such as `deployment.prod` and `store.varset.keys`. */
  readonly blocks: ReadonlyMap<string, Block>;
  readonly locals: readonly Block[];
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

const withName = [
  "deployment",
  "deployment_auto_approve",
  "deployment_group",
  "identity_token",
  "publish_output",
  "upstream_input",
];
const fileSchema = {
  attributes: [],
  blocks: [
    ...withName.map((type) => ({ type, labels: ["name"] })),
    { type: "store", labels: ["type", "name"] },
    { type: "orchestrate", labels: ["type", "name"] },
    { type: "locals", labels: [] },
  ],
};

/** Read the deployment files among the `names` of `directory`. */
export function readDeploymentFiles(
  directory: string,
  names: readonly string[],
  files: FileReader,
  diags: DiagnosticSink,
): DeploymentFiles {
  const sources = new Map<string, Uint8Array>();
  const blocks = new Map<string, Block>();
  const locals: Block[] = [];
  for (const name of names.filter(isStacksFile).sort()) {
    const file = path.join(directory, name);
    const bytes = readFile(file, files, diags);
    // Component files are kept too, so that a snippet can hide the values of their secret variables.
    if (bytes !== undefined) sources.set(file, bytes);
    if (bytes === undefined || !/\.tfdeploy\.\w+$/.test(name)) continue;
    const parsed = parseFile(bytes, file);
    sources.set(file, parsed.source);
    for (const diagnostic of parsed.diagnostics) diags.add(diagnostic);
    for (const block of contentOf(parsed.value, fileSchema, diags).blocks) {
      const address = [block.type, ...block.labels].join(".");
      if (block.type === "locals") locals.push(block);
      else if (block.type === "orchestrate")
        diags.add(rootError("Unsupported orchestrate block", betaAdvice, block.headerRange));
      else if (blocks.has(address))
        diags.add(
          rootError(`Duplicate ${block.type} block`, `There is another ${address}. Keep only one.`, block.headerRange),
        );
      else blocks.set(address, block);
    }
  }
  return { blocks, locals, sources };
}

const betaAdvice =
  "orchestrate belongs to the beta of Terraform Stacks. Write its checks in a deployment_auto_approve block, and list that in a deployment_group.";

function readFile(file: string, files: FileReader, diags: DiagnosticSink): Uint8Array | undefined {
  try {
    return files.read(file);
  } catch (error) {
    diags.add(rootError("Failed to read a file of a Stack", `${file} cannot be read: ${fileProblem(error, file)}.`));
    return undefined;
  }
}
