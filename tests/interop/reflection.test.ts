import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { serveForReattach } from "@landform/provider-protocol/serve";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { beforeAll, describe, expect, inject, it } from "vitest";

const fixtures = inject("fixtures");
const thing = defineResource({
  type: "test_thing",
  schema: { name: attr.string({ required: true }) },
  create: ({ planned }) => planned,
});

describe.skipIf(fixtures === "")("a Go client that knows a served provider only through reflection (needs Go)", () => {
  let target = "";
  beforeAll(async () => {
    const provider = defineProvider({ name: "test", version: "1.0.0", resources: [thing] }).open();
    const { reattach, stop } = await serveForReattach(provider, "test");
    target = `unix:${JSON.parse(reattach).test.Addr.String}`;
    return stop;
  });
  const reflect = async (...args: readonly string[]) =>
    (await promisify(execFile)(path.join(fixtures, "reflect"), [target, ...args])).stdout;

  it("finds valid descriptors for all services", async () => {
    expect((await reflect()).trim().split("\n").sort()).toEqual([
      "grpc.health.v1.Health",
      "grpc.reflection.v1.ServerReflection",
      "grpc.reflection.v1alpha.ServerReflection",
      "plugin.GRPCBroker",
      "plugin.GRPCController",
      "plugin.GRPCStdio",
      "tfplugin6.Provider",
    ]);
  });

  it.each([
    { method: "grpc.health.v1.Health.Check", request: { service: "plugin" }, want: { status: "1" } },
    { method: "tfplugin6.Provider.GetProviderSchema", request: {}, want: { resourceSchemas: [{ key: "test_thing" }] } },
    {
      method: "tfplugin6.Provider.ValidateResourceConfig",
      request: { type_name: "test_thing", config: { json: btoa('{"name":null}') } },
      want: { diagnostics: [{ summary: "Missing Configuration for Required Attribute" }] },
    },
  ])("calls $method", async ({ method, request, want }) => {
    expect(JSON.parse(await reflect(method, JSON.stringify(request)))).toMatchObject(want);
  });

  it("is told that a symbol does not exist", async () => {
    await expect(reflect("tfplugin6.Provider.Missing", "{}")).rejects.toThrow("code 5: not found");
  });
});
