import {
  type Count,
  checkName,
  constant,
  encodeBlock,
  type ForEach,
  type Instances,
  type Lifecycle,
  moduleEncoders,
  type ProviderRef,
  type Repetition,
  resourceEncoders,
} from "./meta-arguments.js";
import { reference } from "./reference.js";
import { collector } from "./shared.js";
import type { ArgumentsIn, AttributesIn, NameIn } from "./value-types.js";

/** The arguments of a resource type, for a component that passes some on. */
export type ArgumentsOf<Type extends NameIn<LandformResources>> = ArgumentsIn<LandformResources, Type>;
export type AttributesOf<Type extends NameIn<LandformResources>> = AttributesIn<LandformResources, Type>;

type Settings = Readonly<Record<string, unknown>>;

interface ResourceMeta<Arguments, C, F> extends Repetition<C, F> {
  readonly provider?: ProviderRef | string;
  readonly lifecycle?: Lifecycle<Arguments>;
  readonly connection?: Settings;
  /** By type, in order: `[{ "local-exec": { command } }]`. */
  readonly provisioner?: readonly Readonly<Record<string, Settings>>[];
}

interface ReadMeta<C, F> extends Repetition<C, F> {
  readonly provider?: ProviderRef | string;
  readonly lifecycle?: Pick<Lifecycle, "precondition" | "postcondition">;
}

interface ModuleMeta<Source, C, F> extends Repetition<C, F> {
  readonly source: Source;
  readonly version?: string;
  readonly providers?: Readonly<Record<string, ProviderRef | string>>;
}

/** Declare the resource `TYPE.NAME`. */
export function resource<
  Type extends NameIn<LandformResources>,
  C extends Count = undefined,
  F extends ForEach = undefined,
>(
  type: Type,
  name: string,
  args: ArgumentsOf<Type> & ResourceMeta<ArgumentsOf<Type>, C, F>,
): Instances<AttributesOf<Type>, C, F> {
  declareResource("resource", type, name, args);
  return reference(`${type}.${name}`);
}

/** Declare the data source `data.TYPE.NAME`. */
export function data<
  Type extends NameIn<LandformDataSources>,
  C extends Count = undefined,
  F extends ForEach = undefined,
>(
  type: Type,
  name: string,
  args: ArgumentsIn<LandformDataSources, Type> & ReadMeta<C, F>,
): Instances<AttributesIn<LandformDataSources, Type>, C, F> {
  declareResource("data", type, name, args);
  return reference(`data.${type}.${name}`);
}

/** Declare the ephemeral resource `ephemeral.TYPE.NAME`. */
export function ephemeral<
  Type extends NameIn<LandformEphemeralResources>,
  C extends Count = undefined,
  F extends ForEach = undefined,
>(
  type: Type,
  name: string,
  args: ArgumentsIn<LandformEphemeralResources, Type> & ReadMeta<C, F>,
): Instances<AttributesIn<LandformEphemeralResources, Type>, C, F> {
  declareResource("ephemeral", type, name, args);
  return reference(`ephemeral.${type}.${name}`);
}

/** Call a module, in either language. The result has its outputs. */
export function module<Source extends string, C extends Count = undefined, F extends ForEach = undefined>(
  name: string,
  args: ModuleMeta<Source, C, F> & NoInfer<ArgumentsIn<LandformModules, Source>>,
): Instances<AttributesIn<LandformModules, Source>, C, F> {
  collector().declare(["module", checkName(name)], encodeBlock(args, moduleEncoders));
  return reference(`module.${name}`);
}

/** Configure a provider. With an `alias`, pass the result as the `provider` of resources. */
export function provider<Name extends NameIn<LandformProviders>>(
  name: Name,
  args: ArgumentsIn<LandformProviders, Name> & { readonly alias?: string },
): ProviderRef;
export function provider(name: string, args: { readonly alias?: string } = {}): ProviderRef {
  collector().declare(["provider", checkName(name)], encodeBlock(args, { alias: constant }), true);
  return reference(args.alias === undefined ? name : `${name}.${args.alias}`);
}

function declareResource(blockType: string, type: string, name: string, args: unknown = {}): void {
  collector().declare([blockType, checkName(type), checkName(name)], encodeBlock(args, resourceEncoders));
}
