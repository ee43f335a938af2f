import { BlockList, isIP } from "node:net";
import { getConnInfo } from "@hono/node-server/conninfo";
import type { Context } from "hono";
import { SetupError } from "../errors.js";

/** Each proxy appends its peer to `X-Forwarded-For`. The client is the last address that is not a trusted proxy's. */
export function clientAddress(http: Context, trustedProxies: BlockList | undefined): string {
  let address = getConnInfo(http).remote.address ?? "-";
  const hops = http.req.header("X-Forwarded-For")?.split(",") ?? [];
  while (trustedProxies?.check(address, familyOf(address))) {
    const peer = withoutPort(hops.pop()?.trim() ?? "");
    if (isIP(peer) === 0) break;
    address = peer;
  }
  return address;
}

/** `text` has addresses and CIDR ranges, separated by commas. Throws a `SetupError` if one is invalid. */
export function parseProxies(text: string): BlockList {
  const proxies = new BlockList();
  for (const entry of text.split(",")) {
    const [, address = "", prefix] = /^([^/]+)(?:\/(\d+))?$/.exec(entry.trim()) ?? [];
    const bits = isIP(address) === 6 ? 128 : 32;
    if (isIP(address) === 0 || Number(prefix) > bits)
      throw new SetupError(
        "Invalid -trusted-proxies",
        `${JSON.stringify(entry)} is no IP address or CIDR range. Write a list such as 10.0.0.0/8,127.0.0.1.`,
      );
    proxies.addSubnet(address, Number(prefix ?? bits), familyOf(address));
  }
  return proxies;
}

function familyOf(address: string): "ipv4" | "ipv6" {
  return isIP(address) === 6 ? "ipv6" : "ipv4";
}

/** Some load balancers add the client's port. */
function withoutPort(hop: string): string {
  return hop.replace(/^([\d.]+):\d+$|^\[(.+)\](?::\d+)?$/, "$1$2");
}
