import type { HonoRequest } from "hono";
import { dialectOfClient } from "../dialect-names.js";

// These clients take one run for the whole apply, so they would report success after its first round.

/** Whether the request comes from Terraform, OpenTofu, or a release of landform without rounds. */
export function isCommandWithoutRounds(request: HonoRequest): boolean {
  const agent = request.header("User-Agent") ?? "";
  if (agent.startsWith("landform/")) return /^landform\/0\.[0-5]\./.test(agent);
  return dialectOfClient(agent, request.header("Terraform-Version")) !== undefined;
}

/** Also true for HashiCorp's client library and provider, which cannot read `next-round-run-id`. */
export function isClientWithoutRounds(request: HonoRequest): boolean {
  return isCommandWithoutRounds(request) || /\b(go|terraform-provider)-tfe\b/.test(request.header("User-Agent") ?? "");
}
