import { existsSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { shellWord } from "@landform/dialect";
import { environmentsIn, findRootsFile, repositoryTop, rootsFileName } from "@landform/repository";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import { takeFlags, withSlashes } from "@landform/system";
import { takeSwitch } from "../arguments/view-flags.js";
import type { CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";

/** Why a command cannot run in the Terraform Stack that is the working directory. Undefined if it can. */
export function refusalInStack(
  command: string,
  args: readonly string[],
  { environment, forProjects }: CommandContext,
): Diagnostic | undefined {
  const generates = takeFlags(args, ["generate-config-out"]).taken.length > 0;
  if (hasTrait(command, "noStack") || generates) {
    const detail = `${generates ? "-generate-config-out" : command} works on root modules, and this directory is a Terraform Stack.`;
    return rootError("Not supported for a Terraform Stack", detail);
  }
  if (environment !== undefined || forProjects.deployment !== undefined) return undefined;
  const directory = path.resolve(".");
  const diags = new DiagnosticList();
  const { environments } = environmentsIn(directory, diags);
  const mistake = diags.items.find(({ severity }) => severity === "error");
  if (mistake?.subject) {
    const { filename, start } = mistake.subject;
    return { ...mistake, detail: `${path.relative(".", filename)}, line ${start.line}: ${mistake.detail}` };
  }
  const names = environments.map(({ settings }) => `@${settings.instance}`);
  const [first] = names;
  // To show a file needs no backend.
  if (command === "show" && endsInFile(args)) return undefined;
  if (first === undefined) return diags.items[0] ?? noBackendError(directory);
  if (needsNoDeployment(command, args)) return undefined;
  const detail = `This Terraform Stack has the deployments ${abbreviatedNameList(names)}. Select one with -root, as in -root=${shellWord(first)}, or add -all.`;
  return rootError("No deployment is selected", detail);
}

/** A saved plan says itself which state it is for. */
function needsNoDeployment(command: string, args: readonly string[]): boolean {
  if (command === "init") return takeSwitch(args, "backend").value === false;
  return hasTrait(command, "noDeployment") || (command === "apply" && endsInFile(args));
}

function endsInFile(args: readonly string[]): boolean {
  return existsSync(takeFlags(args, ["var-file"]).rest.at(-1) ?? "");
}

function noBackendError(directory: string): Diagnostic {
  const base = findRootsFile(directory) ?? repositoryTop(directory);
  const label = JSON.stringify(withSlashes(path.relative(base, directory)) || ".");
  const file = withSlashes(path.relative(directory, path.join(base, rootsFileName)));
  return rootError(
    "Terraform Stack has no backend",
    [
      `A Stack runs only once it has a place for its states. Write this in ${file}, with any backend, and run init -all:`,
      `  root ${label} {\n    backend = "local"\n  }`,
      "landform does not migrate a state from HashiCorp's service. If the service has deployed this Stack, an apply would create every object again.",
    ].join("\n\n"),
  );
}

/** Whether the roots file gives the Terraform Stack in `directory` a backend. */
export function hasStackBackend(directory: string): boolean {
  const own = path.resolve(directory);
  const { roots, environments } = environmentsIn(own, new DiagnosticList());
  return roots.scanner.scan(own).isStack && environments.length > 0;
}
