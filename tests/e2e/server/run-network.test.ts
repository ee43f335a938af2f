// @module-tag long
import { execFile, spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it } from "vitest";
import { haveRunNetwork } from "../../support/run-network.js";
import { haveTerraform } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const haveNamespaces = spawnSync("unshare", ["--net", "--mount", "true"]).status === 0;
const isDeviceShared = haveRunNetwork && (statSync("/dev/net/tun").mode & 0o006) === 0o006;

describe.skipIf(!havePostgres || !haveRunNetwork || !haveNamespaces || !haveTerraform)(
  "a confined run's network (needs root, PostgreSQL, bubblewrap, slirp4netns and terraform)",
  () => {
    const always = ["server", "name server", "name server over TCP", "other host", "other host over IPv6"];
    let results: Record<string, unknown>;

    beforeAll(async () => {
      const scenario = fileURLToPath(new URL("run-network/scenario.mjs", import.meta.url));
      const { stdout } = await promisify(execFile)("unshare", ["--net", "--mount", process.execPath, scenario]);
      results = JSON.parse(stdout);
    }, 600_000);

    it("has other hosts, the server and name servers, and nothing else of loopback or the metadata services", () => {
      expect(results.root).toEqual(always);
    });

    it("leaves the machine's mounts as they were, although they are shared", () => {
      expect(results.mountsBefore).toContainEqual(expect.stringMatching(/\/inner .* shared:/));
      expect(results.mountsAfter).toEqual(results.mountsBefore);
    });

    it("has the proxy and the exceptions of a worker with a token", () => {
      expect(results.exceptions).toEqual([...always, "proxy", "allowed port", "route to 169.254.170.2"]);
    });

    it.skipIf(!isDeviceShared)("is the same under an ordinary user (needs a /dev/net/tun that is open to all)", () => {
      expect(results.user).toEqual(always);
    });

    it.skipIf(isDeviceShared)("is refused to an ordinary user (needs a /dev/net/tun that only root may open)", () => {
      expect(results.user).toMatch(/open \/dev\/net\/tun.*-allow-network=all/);
    });

    it("is not needed with -allow-network=all", () => {
      expect(results.userAllowingAll).toBe("starts");
    });

    it("decides whether runs could log in to the database without a password", () => {
      const refusal = expect.stringContaining("without a password");
      expect(results.trustOnLoopback).toEqual({
        "own network": "starts",
        "machine's network": refusal,
        "allowed port": refusal,
        unconfined: refusal,
        "unconfined as the worker's user": "starts",
      });
    });
  },
);
