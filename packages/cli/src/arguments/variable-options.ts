import type { Diagnostic } from "@landform/diagnostics";
import type { VariableOption } from "landform";
import type { OrderedFlag } from "./flags.js";

export interface VariableOptions {
  readonly options: readonly VariableOption[];
  readonly diagnostics: readonly Diagnostic[];
}

/** `-var NAME=VALUE` and `-var-file=FILE` in the order written. */
export function variableOptions(flags: readonly OrderedFlag[]): VariableOptions {
  const options: VariableOption[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const { name, value } of flags) {
    if (name === "var-file") options.push({ kind: "file", path: value });
    if (name !== "var") continue;
    const equals = value.indexOf("=");
    const [variable, text] = [value.slice(0, equals), value.slice(equals + 1)];
    if (equals < 0)
      diagnostics.push(invalid(`The given -var option "${value}" is not correctly specified. ${syntaxRule}`));
    else if (variable.endsWith(" "))
      diagnostics.push(
        invalid(
          `Variable name "${variable}" is invalid due to trailing space. Did you mean -var="${variable.trimEnd()}=${text.trimStart()}"?`,
        ),
      );
    else options.push({ kind: "value", name: variable, text });
  }
  return { options, diagnostics };
}

const syntaxRule = 'Must be a variable name and value separated by an equals sign, like -var="key=value".';

function invalid(detail: string): Diagnostic {
  return { severity: "error", summary: "Invalid -var option", detail };
}
