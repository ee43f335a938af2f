import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { cloudNames } from "./cloud-messages.js";

/** Why there is none of that name. `typeRange`: where it is written. */
export function noSuchBackend(type: string, dialect: Dialect, typeRange?: SourceRange): Diagnostic {
  return {
    severity: "error",
    summary: "Invalid backend type",
    detail: reasonFor(type, dialect),
    ...(typeRange && { subject: typeRange }),
  };
}

function reasonFor(type: string, dialect: Dialect): string {
  if (type === "cloud")
    return `There is no explicit backend type named "cloud". To configure ${cloudNames(dialect).service}, declare a 'cloud' block instead.`;
  if (type === "azure") return 'The "azure" backend name has been removed, please use "azurerm".';
  if (removed.has(type)) return `The "${type}" backend is not supported in ${dialect.productName} v1.3 or later.`;
  return `There is no backend type named "${type}".`;
}

const removed: ReadonlySet<string> = new Set(["artifactory", "etcd", "etcdv3", "manta", "swift"]);
