import { formatVersion, parseVersion } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { describe, expect, it, vi } from "vitest";
import { chooseRelease, constraintText, isLockAcceptable } from "./choose-release.js";

const provider = { hostname: "registry.test", namespace: "acme", type: "app" };
const versions = ["1.2.0", "1.10.0", "2.1.0-beta1", "2.0.0", "1.9.0"].map((text) => parseVersion(text));
const offered = { kind: "versions", versions, warnings: ["archived"] };

function choose(constraints, locked?, { listVersions = async () => offered, ...options } = {}) {
  const lock = locked && { version: locked };
  return chooseRelease({ provider, constraints }, lock, {
    sources: { listVersions },
    dialect: dialects.tofu,
    ...options,
  });
}

it.each([
  [[], ""],
  [["= 1.2"], "1.2.0"],
  [["< 3", "~> 1.2, >= 1.0", ">= 1.0.0"], ">= 1.0.0, ~> 1.2, < 3.0.0"],
  [["newest", "> 1"], "> 1.0.0"],
])("records the constraints %j as %j", (constraints, want) => {
  expect(constraintText({ provider, constraints })).toBe(want);
});

it.each([
  ["1.9.0", [], true],
  ["1.9.0", ["> 1", "< 2"], true],
  ["2.0.0", ["> 1", "< 2"], false],
  ["damaged", [], false],
])("accepts a lock at %s under %j: %s", (version, constraints, want) => {
  expect(isLockAcceptable({ version }, { provider, constraints })).toBe(want);
});

describe("the choice", () => {
  it.each([
    [[], undefined, "2.0.0"],
    [["~> 1.2"], undefined, "1.10.0"],
    [["~> 1.2", "!= 1.10.0"], undefined, "1.9.0"],
    [["2.1.0-beta1"], undefined, "2.1.0-beta1"],
    [["~> 1.2"], "1.9.0", "1.9.0"],
  ])("under %j with the lock %s is %s", async (constraints, locked, want) => {
    const { version, ...choice } = await choose(constraints, locked);
    expect([formatVersion(version), choice]).toEqual([want, { kind: "chosen", warnings: ["archived"] }]);
  });

  it.each([
    [["> 2"], undefined, "no available releases match the given constraints > 2.0.0", true],
    [
      [">= 2"],
      "1.9.0",
      "locked provider registry.test/acme/app 1.9.0 does not match configured version constraint >= 2.0.0; you must use tofu init -upgrade to select another version",
      true,
    ],
    [[], "1.5.0", "version 1.5.0, which the lock file selects, is not offered any more", undefined],
  ])("under %j with the lock %s is none", async (constraints, locked, message, isAboutConstraints) => {
    const problem = { kind: "failed", message, isAboutConstraints };
    expect(await choose(constraints, locked)).toEqual({ kind: "none", problem });
  });

  it.each([
    [{}, false],
    [{ directoriesOnly: true }, true],
  ])("with %j passes on why the sources have no versions", async (options, directoriesOnly) => {
    const problem = { kind: "unknownProvider" };
    const listVersions = vi.fn(async () => problem);
    expect(await choose([], undefined, { listVersions, ...options })).toEqual({ kind: "none", problem });
    expect(listVersions.mock.calls).toEqual([[provider, { directoriesOnly }]]);
  });
});
