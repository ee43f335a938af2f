import { encodeValue } from "./encode.js";
import { type Address, addresses, type Conditions, checkName, constant, encodeBlock } from "./meta-arguments.js";
import { reference } from "./reference.js";
import { collector } from "./shared.js";
import type { Ref, ValueOf } from "./value-types.js";
import { typeCode, type VariableType } from "./variable-types.js";

interface VariableOptions<T> {
  /** Built with `t`. Without it, any value is accepted. */
  readonly type?: VariableType<T>;
  readonly default?: NoInfer<T> | null;
  readonly description?: string;
  readonly sensitive?: boolean;
  readonly ephemeral?: boolean;
  readonly nullable?: boolean;
  readonly validation?: (value: Ref<T>) => Conditions;
}

interface OutputOptions {
  readonly description?: string;
  readonly sensitive?: boolean;
  readonly ephemeral?: boolean;
  readonly depends_on?: readonly Address[];
  readonly precondition?: Conditions;
}

/** Declare the input variable `var.NAME`. */
export function variable<T = unknown>(name: string, options: VariableOptions<T> = {}): Ref<T> {
  const value = reference<Ref<T>>(`var.${checkName(name)}`);
  const block = { ...options, validation: options.validation?.(value) };
  const body = encodeBlock(block, { type: typeCode, default: constant, description: constant });
  collector().declare(["variable", name], body);
  return value;
}

/** Declare `local.NAME`, for HCL files to use. Within TypeScript a constant does the same. */
export function local<T>(name: string, value: T): Ref<ValueOf<T>> {
  collector().declare(["locals", checkName(name)], encodeValue(value));
  return reference(`local.${name}`);
}

/** Declare an output of this module. */
export function output(name: string, value: unknown, options: OutputOptions = {}): void {
  if (value === undefined) throw new Error(`The value of the output "${name}" is undefined. Use null for no value.`);
  const body = encodeBlock({ value, ...options }, { description: constant, depends_on: addresses });
  collector().declare(["output", checkName(name)], body);
}
