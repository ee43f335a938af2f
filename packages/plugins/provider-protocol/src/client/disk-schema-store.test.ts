import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { string } from "@landform/cty";
import { afterAll, describe, expect, it } from "vitest";
import { protocol5 } from "../v5/protocol.js";
import { protocol6 } from "../v6/protocol.js";
import { createSchemaEncoder } from "../wire/encode-schema.js";
import { providerSchemaResponse } from "../wire/schema-messages.js";
import { createDiskSchemaStore, readCachedSchemas } from "./disk-schema-store.js";

const root = mkdtempSync(path.join(tmpdir(), "landform-schemas-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe("createDiskSchemaStore", () => {
  const directory = path.join(root, "cache");
  const open = (key: string) => createDiskSchemaStore(directory, key);

  it.each([
    { key: "h1:a/b=", schemas: { schemas: Buffer.from("abc") } },
    { key: "h1:c", schemas: { schemas: Buffer.from("abc"), identities: Buffer.from("") } },
    { key: "h1:d", schemas: { schemas: Buffer.from(""), identities: Buffer.from("xyz") } },
  ])("gives back what it was given ($key)", async ({ key, schemas }) => {
    expect(await open(key).load()).toBeUndefined();
    expect(await open(key).isFilled()).toBe(false);
    await open(key).save(schemas);
    expect(await open(key).isFilled()).toBe(true);
    expect(await open(key).load()).toEqual(schemas);
  });

  it.each([
    [{ HOME: "/h" }, false],
    [{ HOME: "/h", TOKEN: "" }, false],
    [{ TOKEN: "t", HOME: "/h", PWD: "/other", TF_VAR_a: "1" }, true],
    [{ TOKEN: "t", HOME: "/h", TRACEPARENT: "00-1-2-01", OTEL_TRACES_EXPORTER: "otlp" }, true],
  ])("is valid only in an equivalent environment: %j", async (env, isHit) => {
    const schemas = { schemas: Buffer.from("abc") };
    await createDiskSchemaStore(directory, "env", { HOME: "/h", TOKEN: "t" }).save(schemas);
    const store = createDiskSchemaStore(directory, "env", env);
    expect(await store.isFilled()).toBe(isHit);
    expect(await store.load()).toEqual(isHit ? schemas : undefined);
  });

  it("leaves no unfinished files", () => {
    expect(readdirSync(directory).every((name) => name.endsWith(".schemas"))).toBe(true);
  });

  it("takes a damaged file for none", async () => {
    await open("k").save({ schemas: Buffer.from("abc"), identities: Buffer.from("xyz") });
    const file = path.join(directory, "k.schemas");
    writeFileSync(file, readFileSync(file, "latin1").replace("abcxyz", "abdxyz"), "latin1");
    expect(await open("k").load()).toBeUndefined();
    truncateSync(file, 30);
    expect(await open("k").load()).toBeUndefined();
    writeFileSync(file, "something else that is long enough");
    expect(await open("k").load()).toBeUndefined();
  });

  it.runIf(process.platform === "linux")(
    "does not hang where directories cannot be created (needs Linux)",
    async () => {
      const store = createDiskSchemaStore("/proc/none/cache", "k");
      await store.save({ schemas: Buffer.from("abc") });
      expect(await store.isFilled()).toBe(false);
    },
  );

  it("says nothing when it can't write", async () => {
    const file = path.join(root, "file");
    writeFileSync(file, "");
    const store = createDiskSchemaStore(file, "k");
    await store.save({ schemas: Buffer.from("abc") });
    expect(await store.load()).toBeUndefined();
  });
});

describe("readCachedSchemas", () => {
  it.each([protocol5, protocol6])("reads what $service saved in another environment", async (protocol) => {
    const secret = { type: string, optional: true, writeOnly: true, deprecated: true, deprecationMessage: "Gone." };
    const schema = { version: 0, block: { attributes: new Map([["secret", secret]]), blockTypes: new Map() } };
    const provider = createSchemaEncoder(protocol.attributeFields).schema(schema);
    const store = createDiskSchemaStore(root, protocol.service, { TOKEN: "t" });
    await store.save({ schemas: providerSchemaResponse.encode({ provider }) });
    const found = await readCachedSchemas(root, protocol.service);
    expect(found?.provider.block.attributes.get("secret")).toMatchObject(secret);
    expect(await readCachedSchemas(root, "other")).toBeUndefined();
  });
});
