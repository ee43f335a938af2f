import type { HonoRequest } from "hono";
import { dialectOfClient } from "../dialect-names.js";
import { RequestError } from "../errors.js";

// These clients take one run for the whole apply, so they would report success after its first round.

/** Throws if the request comes from a release of landform without rounds. */
export function refuseOutdatedClient(request: HonoRequest): void {
  const release = /^landform\/(0\.[0-5]\.\d+)/.exec(request.header("User-Agent") ?? "")?.[1];
  if (release === undefined) return;
  throw new RequestError(
    422,
    `landform ${release} cannot start or approve runs on this server, because it would report success after the first round of an apply. Upgrade landform on this machine to 0.6 or later.`,
  );
}

/** Whether the request comes from Terraform or OpenTofu. */
export function isCommandWithoutRounds(request: HonoRequest): boolean {
  const agent = request.header("User-Agent") ?? "";
  return !agent.startsWith("landform/") && dialectOfClient(agent, request.header("Terraform-Version")) !== undefined;
}

/** Also true for HashiCorp's client library and provider, which cannot read `next-round-run-id`. */
export function isClientWithoutRounds(request: HonoRequest): boolean {
  return isCommandWithoutRounds(request) || /\b(go|terraform-provider)-tfe\b/.test(request.header("User-Agent") ?? "");
}
