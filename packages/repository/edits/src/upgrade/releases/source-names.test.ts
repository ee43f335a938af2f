import { expect, it } from "vitest";
import { hasSource, packageName } from "./source-names.js";

const git = (address, subdirectory = "") => ({ address, subdirectory, fetchedFrom: { kind: "git", address } });
const registry = {
  address: "acme/iam/aws//modules/role",
  subdirectory: "modules/role",
  fetchedFrom: {
    kind: "registry",
    source: { hostname: "example.com", namespace: "acme", name: "iam", targetSystem: "aws" },
  },
};

it.each([
  "git::https://example.com/acme/modules.git",
  "git::ssh://git@example.com/acme/modules.git",
  "git@example.com:acme/modules.git",
])("names the package of %s", (address) => {
  expect(packageName(git(address))).toBe("example.com/acme/modules");
});

it.each([
  [git("git::https://example.com/acme/modules.git", "vpc"), "modules", true],
  [git("git::https://example.com/acme/modules.git", "vpc"), "git@example.com:acme/modules.git//vpc", true],
  [git("git::https://example.com/acme/modules.git", "vpc"), "modules//dns", false],
  [git("git::https://example.com/acme/old-modules.git"), "modules", false],
  [registry, "acme/iam/aws", true],
  [registry, "acme/iam/aws//modules/user", false],
  [registry, "aws", false],
])("%# tells whether a call has the source", (dependency, text, want) => {
  expect(hasSource(dependency, text)).toBe(want);
});
