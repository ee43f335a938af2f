// The errors of a command that promises to cover every workspace. `participle` is what it does, such as "frozen".
import type { Diagnostic } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { rootError } from "@landform/repository/roots";
import type { OtherWorkspace } from "./other-workspaces.js";

export function undeclaredError(workspaces: readonly OtherWorkspace<unknown>[], participle: string): Diagnostic {
  const names = workspaces.map(({ source }) => source.options.workspace).join(", ");
  return rootError(
    "Workspaces are not declared",
    `These workspaces match the backend's tags or prefix, but may belong to another configuration, so they were not ${participle}: ${names}. Declare yours in ${rootsFileName}, or name one with TF_WORKSPACE. To cover only declared environments, name them with -root=@NAME.`,
  );
}

export function unlistedError(root: string, participle: string): Diagnostic {
  const advice = root.endsWith("*")
    ? `Name each stage with -root, or leave them out with -root='!${root}'.`
    : "Let these credentials list them, or name each one with -root=@NAME or TF_WORKSPACE.";
  return rootError(
    "Workspaces may be left out",
    `The workspaces that could not be listed were not ${participle}. ${advice}`,
  );
}
