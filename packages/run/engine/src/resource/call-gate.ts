import type { DiagnosticsResponse } from "@landform/provider-protocol";
import type { ResourceBlock } from "./resource-block.js";

/** A call of a plan that may send requests to a cloud. */
export interface GatedCall<Response extends DiagnosticsResponse> {
  /** `open` is that of an ephemeral resource. */
  readonly kind: "read" | "plan" | "import" | "open";
  readonly send: () => Promise<Response>;
  readonly saysGone?: (response: Response) => boolean;
}

/** Decides when the calls for one type of one provider configuration start, and whether they are repeated. */
export interface CallGate {
  /** The service of the cloud that these calls count for. */
  readonly service: string;
  /** How many objects of that service should be refreshed at once now. At least one. */
  places(): number;
  /** Only the last response is returned. Undefined if an interrupt has come before a response that can be trusted. */
  pass<Response extends DiagnosticsResponse>(call: GatedCall<Response>): Promise<Response | undefined>;
}

/** Make a call, through the block's gate if it has one. */
export function gatedCall<Response extends DiagnosticsResponse>(
  { gate }: ResourceBlock,
  call: GatedCall<Response>,
): Promise<Response | undefined> {
  return gate === undefined ? call.send() : gate.pass(call);
}
