// A bundle of its own (scripts/bundle.ts), so that choosing the dialect and the command itself share one context.
import { createSecureContext, type SecureContext, type SecureContextOptions } from "node:tls";

const mostContexts = 8;

/** By their settings, the least recently used first. */
const contexts = new Map<string, SecureContext>();

/** Parsing a system's certificates takes over 100 ms, and a command or a server makes many clients that trust the same ones. */
export function secureContextFor(options: SecureContextOptions): SecureContext {
  const settings = JSON.stringify(options);
  const context = contexts.get(settings) ?? createSecureContext(options);
  contexts.delete(settings);
  contexts.set(settings, context);
  for (const oldest of [...contexts.keys()].slice(0, -mostContexts)) contexts.delete(oldest);
  return context;
}
