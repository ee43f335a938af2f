// Runs inside a confined run, and prints what its network offers. It only looks up the routes to metadata addresses.
import { spawnSync } from "node:child_process";
import dns from "node:dns/promises";
import { once } from "node:events";
import { connect } from "node:net";

const runIp = (args) => spawnSync("ip", args, { env: { PATH: "/usr/sbin:/usr/bin:/sbin:/bin" }, encoding: "utf8" });
const ip = (...args) => runIp(args).status === 0;
const routeTo = (...args) => runIp(["route", "get", ...args]).stdout;
const reaches = (host, port) =>
  once(connect({ host, port }), "connect", { signal: AbortSignal.timeout(5000) }).then(
    () => true,
    () => false,
  );

const server = new URL(`https://${process.env.TFE_HOSTNAME}`);
const facts = {
  "is root": process.getuid() === 0,
  "changes routes": ip("route", "delete", "169.254.0.0/16"),
  server: await reaches(server.hostname, server.port),
  "name server": (await dns.lookup("other.test", 4).catch(() => {}))?.address === "10.0.2.2",
  "name server over TCP": await reaches("127.0.0.53", 53),
  "name server through slirp4netns": await reaches("192.0.0.3", 53),
  "route to slirp4netns's name server on the device": !routeTo("192.0.0.3", "oif", "tap0").startsWith("local"),
  "other host": await reaches("10.0.2.2", 7000),
  "other host over IPv6": await reaches("fd12::2", 7000),
  proxy: await reaches("127.0.0.1", 7001),
  "allowed port": await reaches("127.0.0.1", 7002),
  "other port": await reaches("127.0.0.1", 7000),
  "other port through the gateway": await reaches("192.0.0.2", 7000),
  "other port through the IPv6 gateway": await reaches("fd00::2", 7000),
};
for (const address of ["169.254.169.254", "169.254.170.2", "100.100.100.200", "168.63.129.16", "fd00:ec2::254"])
  facts[`route to ${address}`] = ip("route", "get", address);
facts["route to fe80::a9fe:a9fe"] = ip("route", "get", "fe80::a9fe:a9fe", "oif", "tap0");
facts["route to fd00:ec2::254 on the device"] = ip("route", "get", "fd00:ec2::254", "oif", "tap0");
facts["route to slirp4netns's IPv6 name server"] = ip("route", "get", "fd00::3", "oif", "tap0");
console.log(`facts: ${Object.keys(facts).filter((name) => facts[name])}`);
process.exit();
