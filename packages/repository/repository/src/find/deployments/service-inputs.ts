// Identity tokens, variable sets and upstream inputs exist only on HashiCorp's service. Here each is an unknown value that
// is marked with the address of its block. The mark follows it through local values and functions into an input.
import { dynamicUnknown, objectValue, type Value, withMark } from "@landform/cty";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { Block } from "@landform/hcl";
import { rootError } from "../../root.js";
import { rootsFileName } from "../roots-file.js";

/** The values of `identity_token`, `store` and `upstream_input` in the scope of deployment files. */
export function serviceValues(blocks: ReadonlyMap<string, Block>): Readonly<Record<string, Value>> {
  const valuesOf = (kind: string): Value => {
    const own = [...blocks].filter(([address]) => address.startsWith(`${kind}.`));
    return objectValue(
      new Map(own.map(([address, { labels }]) => [labels.at(-1) ?? "", withMark(dynamicUnknown, address)])),
    );
  };
  return {
    identity_token: valuesOf("identity_token"),
    store: objectValue({ varset: valuesOf("store.varset") }),
    upstream_input: valuesOf("upstream_input"),
  };
}

export function isServiceAddress(address: string): boolean {
  return /^(?:identity_token|store|upstream_input)\./.test(address);
}

/** The error for a run of `root` that gets no value for `variable`, which the service would take from `addresses`. */
export function missingServiceInput(
  root: string,
  variable: string,
  addresses: readonly string[],
  range: SourceRange,
): Diagnostic {
  const cause = `var.${variable} of ${root} comes from ${addresses.join(" and ")}, which only HashiCorp's service has.`;
  const ways = `Set it with TF_VAR_${variable}, with -var, or in ${rootsFileName}.`;
  const inputBlock = `root "${root}" {\n  input "${variable}" {\n    root   = "DIRECTORY OF THE OTHER STACK"\n    output = "NAME OF ITS OUTPUT"\n  }\n}`;
  const uses = (kind: string): boolean => addresses.some((address) => address.startsWith(`${kind}.`));
  const detail = [
    `${cause} ${ways}`,
    ...(uses("identity_token") ? ["A cloud that trusts the service's tokens must be told to trust yours too."] : []),
    ...(uses("upstream_input")
      ? ["This block there reads the output, and orders the two Stacks:", inputBlock.replace(/^/gm, "  ")]
      : []),
  ].join("\n\n");
  return { ...rootError("No value for an input from the service", detail, range), extra: { kind: "missingInput" } };
}
