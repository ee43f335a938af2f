// A bundle of its own (scripts/bundle.mjs), so that choosing the dialect and the command itself share one context.
import { createSecureContext, type SecureContext, type SecureContextOptions } from "node:tls";

let last: { readonly settings: string; readonly context: SecureContext } | undefined;

/** Parsing a system's certificates takes over 100 ms, and a command or a server makes many clients that trust the same ones. */
export function secureContextFor(options: SecureContextOptions): SecureContext {
  const settings = JSON.stringify(options);
  if (last?.settings !== settings) last = { settings, context: createSecureContext(options) };
  return last.context;
}
