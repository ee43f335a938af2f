import type { ResourceInstance } from "./resource-block.js";

/** Make a call that reads, and report how long the provider took. */
export async function timedRead<Response>(
  { block, address }: ResourceInstance,
  send: () => Promise<Response>,
): Promise<Response> {
  const startedAt = performance.now();
  const response = await send();
  const elapsedMs = performance.now() - startedAt;
  block.onRead?.({ resource: address.resource, elapsedMs, ...(block.gate && { service: block.gate.service }) });
  return response;
}
