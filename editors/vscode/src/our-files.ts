import { commands, languages, type Uri, window, workspace } from "vscode";

/** By name and not by language, because another extension may have given these files a language of its own. */
export const ourFiles = [
  { scheme: "file", pattern: "**/*.{tf,tofu,tfvars,tf.json,tofu.json,tfvars.json}" },
  { scheme: "file", pattern: "**/*.{tftest,tofutest,tfmock,tofumock,tfquery}.hcl" },
  { scheme: "file", pattern: "**/{landform,landform.roots,terragrunt,terragrunt.stack,root}.hcl" },
];

/** The open file, for a command that runs its module's code. Undefined if the user must act first, and has been told. */
export async function fileToRun(): Promise<Uri | undefined> {
  const document = window.activeTextEditor?.document;
  if (!workspace.isTrusted) {
    const message = "This command may run providers and programs with your credentials. Trust this folder first.";
    if (await window.showWarningMessage(message, "Manage Trust"))
      await commands.executeCommand("workbench.trust.manage");
    return undefined;
  }
  if (document !== undefined && languages.match(ourFiles, document) > 0) return document.uri;
  await window.showInformationMessage("Open a file of the root module first.");
  return undefined;
}
