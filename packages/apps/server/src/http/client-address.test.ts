import { Hono } from "hono";
import { expect, it } from "vitest";
import { clientAddress, parseProxies } from "./client-address.js";

it.each([
  { peer: "10.0.0.1", header: "192.0.2.7", proxies: undefined, want: "10.0.0.1" },
  { peer: "10.0.0.1", header: "192.0.2.7", proxies: "10.0.0.0/8", want: "192.0.2.7" },
  { peer: "::ffff:10.0.0.1", header: "192.0.2.7:4711", proxies: "10.0.0.1", want: "192.0.2.7" },
  { peer: "::1", header: "192.0.2.9, [2001:db8::7]:80, 10.1.1.1", proxies: "::1, 10.0.0.0/8", want: "2001:db8::7" },
  { peer: "192.0.2.7", header: "10.0.0.2", proxies: "10.0.0.0/8", want: "192.0.2.7" },
  { peer: "10.0.0.1", header: '"admin" GET /', proxies: "10.0.0.0/8", want: "10.0.0.1" },
  { peer: "10.0.0.1", header: "", proxies: "10.0.0.0/8", want: "10.0.0.1" },
])("$peer with $header behind $proxies", async ({ peer, header, proxies, want }) => {
  const app = new Hono().get("*", (http) => http.text(clientAddress(http, proxies && parseProxies(proxies))));
  const incoming = { socket: { remoteAddress: peer } };
  const response = await app.request("/", { headers: { "X-Forwarded-For": header } }, { incoming });
  expect(await response.text()).toBe(want);
});

it.each(["proxy.example.com", "10.0.0.0/33", "10.0.0.0/", "10.0.0.1,"])("refuses the list %s", (text) => {
  expect(() => parseProxies(text)).toThrow(/trusted-proxies|no IP address/);
});
