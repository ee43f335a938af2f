import { formatAbsProviderInstance } from "@landform/addrs";
import type { Path, Type, Value } from "@landform/cty";
import type { DiagnosticSink, SourceRange } from "@landform/diagnostics";
import { type Body, confidentialTexts, failure, type Scope } from "@landform/hcl";
import { createSecretMasker, isPlainWord, objectSecrets } from "@landform/plan";
import { isLostAnswer, type ProviderDiagnostic } from "@landform/provider-protocol";
import type { TraceableError } from "../evaluate/failure.js";
import { rangeAtPath } from "../evaluate/range-at-path.js";
import type { ConfiguredInstance, ResourceInstance } from "./resource-block.js";

/** What a provider's answer is about. */
export interface ProviderDiagnosticContext {
  /** The block that the provider was given, for pointing into it. */
  readonly body?: Body | undefined;
  readonly address?: string;
  /** The scope in which `body` was evaluated, and the type of the result. */
  readonly evaluated?: { readonly scope: Scope; readonly type: Type } | undefined;
  /** Added to errors, which would otherwise name no object. */
  readonly note?: string;
  /** What the provider was given, with marks. Its messages may quote the secrets in them. */
  readonly sent?: readonly Value[];
  /** Further texts to mask. They are listed only if there is a diagnostic. */
  readonly secrets?: () => readonly string[];
}

/** `context` for a request about an instance, with its configuration, if there is one, and these versions of its object. */
export function withSent(
  context: Omit<ProviderDiagnosticContext, "sent" | "secrets">,
  { block, address, scope }: ResourceInstance & Partial<ConfiguredInstance>,
  config: Value | undefined,
  ...objects: readonly Value[]
): ProviderDiagnosticContext {
  const secrets = () => objects.flatMap((value) => objectSecrets(value, { address, schema: block.schema.block }));
  const evaluated = scope && config && { scope, type: block.type };
  return { sent: config === undefined ? [] : [config], secrets, evaluated, ...context };
}

/** An instance as what an answer is about. The reference does not name one without a block, so only a note does. */
export function aboutInstance(instance: ResourceInstance): ProviderDiagnosticContext {
  const { config, name } = instance;
  return config === undefined ? notingObject(instance) : { address: name, body: config.body };
}

/** For an answer that the reference reports without an address. */
export function notingObject({ name }: ResourceInstance, deposedKey?: string): ProviderDiagnosticContext {
  return { note: objectNote(deposedKey === undefined ? name : `${name} (deposed object ${deposedKey})`) };
}

const objectNote = (name: string): string => `This error is about ${name}.`;

/** Hand on what a provider reports, pointing at the argument it means, or at the block. */
export function reportFromProvider(
  diagnostics: readonly ProviderDiagnostic[],
  context: ProviderDiagnosticContext,
  diags: DiagnosticSink,
): void {
  if (diagnostics.length === 0) return;
  for (const diagnostic of withoutSecrets(diagnostics, context)) diags.add(located(diagnostic, context));
}

/** A sink for the answer to a read of `instance`. It marks the errors, so that a plan can fold those with one cause. */
export function asFailedRead({ block, name }: ResourceInstance, diags: DiagnosticSink): DiagnosticSink {
  return {
    add(diagnostic) {
      const provider = formatAbsProviderInstance({ config: block.provider.address, key: block.provider.key });
      const extra = { kind: "failedRead", provider, object: name } as const;
      // An error that names no object is about the provider itself, and is shown once anyway.
      const isOfObject = diagnostic.severity === "error" && (diagnostic.address ?? diagnostic.note) !== undefined;
      diags.add(isOfObject ? { extra, ...diagnostic } : diagnostic);
    },
  };
}

/** Mask the secrets that a provider quotes. It gets values without marks, so it cannot know them. */
export function withoutSecrets(
  diagnostics: readonly ProviderDiagnostic[],
  context: ProviderDiagnosticContext,
): readonly ProviderDiagnostic[] {
  const mask = messageMasker(context);
  return diagnostics.map((each) => ({ ...each, summary: mask(each.summary), detail: mask(each.detail) }));
}

/** Masks the secrets that a provider was given in one of its messages. */
export function messageMasker({ sent = [], secrets, address }: ProviderDiagnosticContext): (text: string) => string {
  const texts = [...sent.flatMap(confidentialTexts), ...(secrets?.() ?? [])].filter((text) => !isPlainWord(text));
  return createSecretMasker(texts, address === undefined ? [] : [address]).maskMessage;
}

function located(
  { path, isPlaceless, ...diagnostic }: ProviderDiagnostic,
  context: ProviderDiagnosticContext,
): TraceableError {
  const { address, body, evaluated } = context;
  // A provider that is gone fails for every object alike, which is one error.
  const isUnnamed = isPlaceless === true && address !== undefined && !isLostAnswer(diagnostic);
  const note = context.note ?? (isUnnamed ? objectNote(address) : undefined);
  const noted = {
    ...(note !== undefined && diagnostic.severity === "error" && { note }),
    ...diagnostic,
  };
  if (isPlaceless === true) return noted;
  const subject = diagnostic.subject ?? rangeOf(path, body);
  return {
    ...noted,
    ...(evaluated && body && path?.length && { [failure]: { ...evaluated, body, path } }),
    ...(subject === undefined ? {} : { subject }),
    ...(address === undefined ? {} : { address }),
  };
}

/** What has no path is about the block; a path without steps leads nowhere, as with the reference. */
function rangeOf(path: Path | undefined, body: Body | undefined): SourceRange | undefined {
  return body === undefined || path?.length === 0 ? undefined : rangeAtPath(body, path ?? []);
}
