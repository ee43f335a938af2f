import { cleanPath } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { selectFiles } from "./file-selection.js";

/** A warning for a module that is empty only because the dialect does not read `.tofu` files. */
export function onlyTofuFilesWarning(
  names: readonly string[],
  directory: string,
  { dialect, isDownloaded }: { readonly dialect: Dialect; readonly isDownloaded: boolean },
): Diagnostic | undefined {
  if (dialect.name === "tofu") return undefined;
  const { primary, programs } = selectFiles(names, dialect);
  if (primary.length > 0 || programs.length > 0) return undefined;
  const [file] = selectFiles(names, { name: "tofu" }).primary;
  if (file === undefined) return undefined;
  const cure = isDownloaded ? "Use a version of the module that has .tf files" : "Rename them to .tf";
  return {
    severity: "warning",
    summary: "Module has only OpenTofu files",
    detail: `This run follows ${dialect.productName} ${dialect.version}, which does not read .tofu files such as ${cleanPath(`${directory}/${file}`)}, so the module is empty. ${cure}, or write dialect = "tofu" in landform.hcl.`,
    extra: { kind: "onlyTofuFiles" },
  };
}
