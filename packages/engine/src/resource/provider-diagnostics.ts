import type { Path, Value } from "@landform/cty";
import type { Diagnostic, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import { type Body, confidentialTexts } from "@landform/hcl";
import { createSecretMasker } from "@landform/plan";
import { isLostAnswer, type ProviderDiagnostic } from "@landform/provider-protocol";
import { type BlockSchema, markSensitive } from "@landform/schema";
import { rangeAtPath } from "../evaluate/range-at-path.js";
import type { ResourceInstance } from "./resource-block.js";

/** What a provider's answer is about. */
export interface ProviderDiagnosticContext {
  /** The block that the provider was given, for pointing into it. */
  readonly body?: Body | undefined;
  readonly address?: string;
  /** Added to errors, which would otherwise name no object. */
  readonly note?: string;
  /** What the provider was given, with marks. Its messages may quote the secrets in them. */
  readonly sent?: readonly Value[];
  /** The schema of `sent`, whose sensitive attributes are secrets too. */
  readonly schema?: BlockSchema | undefined;
}

/** `context` for a request about an instance, with these objects or configurations in it. */
export function withSent(
  context: ProviderDiagnosticContext,
  { block }: ResourceInstance,
  ...sent: readonly Value[]
): ProviderDiagnosticContext {
  return { ...context, sent, schema: block.schema.block };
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

/** Mask the secrets that a provider quotes. It gets values without marks, so it cannot know them. */
export function withoutSecrets(
  diagnostics: readonly ProviderDiagnostic[],
  { sent = [], schema, address }: ProviderDiagnosticContext,
): readonly ProviderDiagnostic[] {
  const secrets = sent.flatMap((value) => confidentialTexts(schema ? markSensitive(value, schema) : value));
  if (secrets.length === 0) return diagnostics;
  const { maskMessage } = createSecretMasker(secrets, address === undefined ? [] : [address]);
  return diagnostics.map((each) => ({ ...each, summary: maskMessage(each.summary), detail: maskMessage(each.detail) }));
}

function located(
  { path, isPlaceless, ...diagnostic }: ProviderDiagnostic,
  context: ProviderDiagnosticContext,
): Diagnostic {
  const { address } = context;
  // A provider that is gone fails for every object alike, which is one error.
  const isUnnamed = isPlaceless === true && address !== undefined && !isLostAnswer(diagnostic);
  const note = context.note ?? (isUnnamed ? objectNote(address) : undefined);
  const noted = {
    ...(note !== undefined && diagnostic.severity === "error" && { note }),
    ...diagnostic,
  };
  if (isPlaceless === true) return noted;
  const subject = diagnostic.subject ?? rangeOf(path, context.body);
  return {
    ...noted,
    ...(subject === undefined ? {} : { subject }),
    ...(address === undefined ? {} : { address }),
  };
}

/** What has no path is about the block; a path without steps leads nowhere, as with the reference. */
function rangeOf(path: Path | undefined, body: Body | undefined): SourceRange | undefined {
  return body === undefined || path?.length === 0 ? undefined : rangeAtPath(body, path ?? []);
}
