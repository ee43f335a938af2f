import { encodeAddress, encodeBody, encodeConstant } from "./encode.js";
import {
  type Address,
  addresses,
  type Conditions,
  checkName,
  encodeBlock,
  type ForEach,
  type ProviderRef,
} from "./meta-arguments.js";
import { collector } from "./shared.js";
import type { Input } from "./value-types.js";

interface ProviderRequirement {
  readonly source?: string;
  readonly version?: string;
  readonly configuration_aliases?: readonly string[];
}

interface TerraformSettings {
  readonly required_version?: string;
  readonly required_providers?: Readonly<Record<string, ProviderRequirement>>;
  /** By type: `{ s3: { bucket: "states" } }`. */
  readonly backend?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly cloud?: Readonly<Record<string, unknown>>;
}

interface ImportArguments {
  readonly to: Address;
  readonly id?: Input<string>;
  readonly identity?: object;
  readonly for_each?: ForEach;
  readonly provider?: ProviderRef | string;
}

/** A `terraform` block. */
export function terraform(settings: TerraformSettings): void {
  if ("encryption" in settings) throw new Error('Write the "encryption" block in an HCL file.');
  collector().declare(["terraform"], encodeConstant(settings, "The argument of terraform()"), true);
}

/** A `moved` block: `moved({ from: "aws_instance.old", to: web })`. */
export function moved(addressesOfMove: { readonly from: Address; readonly to: Address }): void {
  collector().declare(["moved"], encodeBlock(addressesOfMove, { from: addresses, to: addresses }), true);
}

/** A `removed` block. With `destroy: false` the object is only dropped from the state. */
export function removed({ from, destroy }: { readonly from: string; readonly destroy: boolean }): void {
  collector().declare(["removed"], { from: encodeAddress(from), lifecycle: encodeBody({ destroy }) }, true);
}

/** An `import` block. */
export function importResource(args: ImportArguments): void {
  collector().declare(["import"], encodeBlock(args, { to: addresses, provider: addresses }), true);
}

/** A `check` block, whose failed conditions are warnings. */
export function check(name: string, assert: Conditions): void {
  collector().declare(["check", checkName(name)], encodeBody({ assert }));
}

/** In the root module: run the TypeScript of the downloaded modules that are called with exactly these sources. */
export function allowTypeScript(...sources: readonly string[]): void {
  for (const source of sources) collector().allow(String(source));
}
