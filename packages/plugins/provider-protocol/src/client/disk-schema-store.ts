import { createHash, randomUUID, subtle } from "node:crypto";
import { open, readFile, rename, rm } from "node:fs/promises";
import path from "node:path";
import { makeDirectory } from "@landform/diagnostics/node";
import { type ProcessEnvironment, writeInPlace } from "@landform/system";
import type { ProviderSchemas } from "../provider.js";
import { protocol5 } from "../v5/protocol.js";
import { protocol6 } from "../v6/protocol.js";
import { createSchemaDecoder } from "../wire/decode-schema.js";
import { decodeProviderSchemas, decodeResponses, type EncodedSchemas } from "../wire/provider-schemas.js";
import type { SchemaStore } from "./schema-store.js";

/**
 * Caches schemas in a file of `directory`. `key` identifies the content of the provider's package, such as its hash.
 * An entry is valid only for the environment `env` of the provider: the Go SDK reports a required argument as optional
 * while the variable with its default is set. Errors count as cache misses. Reads wait for a pending save.
 */
export function createDiskSchemaStore(
  directory: string,
  key: string,
  env: ProcessEnvironment = process.env,
): SchemaStore {
  const file = fileOf(directory, key);
  const prefix = Buffer.concat([magic, environmentDigest(env)]);
  let saving = Promise.resolve();
  const write = async (schemas: EncodedSchemas): Promise<void> => {
    const unfinished = `${file}.${randomUUID()}`;
    try {
      await makeDirectory(directory);
      await writeInPlace(unfinished, Buffer.concat([prefix, ...(await formatSchemas(schemas))]));
      await rename(unfinished, file);
    } catch {
      await rm(unfinished, { force: true }).catch(() => {});
    }
  };
  return {
    id: `${file} ${prefix.toString("hex")}`,
    async load() {
      await saving;
      const content = await readFile(file).catch(() => undefined);
      if (!content?.subarray(0, prefix.length).equals(prefix)) return undefined;
      return parseSchemas(content.subarray(prefix.length));
    },
    isFilled: () => saving.then(() => startsWith(file, prefix)).catch(() => false),
    save(schemas) {
      saving = write(schemas);
      return saving;
    },
  };
}

/** The entry for `key`, whatever environment it was saved in. That is good enough for an editor, but not for a plan. */
export async function readCachedSchemas(directory: string, key: string): Promise<ProviderSchemas | undefined> {
  try {
    const content = await readFile(fileOf(directory, key));
    if (!content.subarray(0, magic.length).equals(magic)) return undefined;
    const encoded = parseSchemas(content.subarray(magic.length + digestLength));
    // An entry does not say which version of the protocol its provider speaks.
    const decoder = createSchemaDecoder(protocol6.attributeFields, protocol5.attributeFields);
    return encoded && decodeProviderSchemas(decodeResponses(encoded), decoder);
  } catch {
    return undefined;
  }
}

function fileOf(directory: string, key: string): string {
  return path.join(directory, `${encodeURIComponent(key)}.schemas`);
}

/** Identifies the file format and its version. */
const magic = Buffer.from("landform-schemas-2\n");
const noIdentities = 0xffffffff;
const digestLength = 32;
const headerLength = 8;

/** Variables of the shell, of tracing and of the command line itself, which often change between commands. */
const irrelevantVariable =
  /^(_|PWD|OLDPWD|SHLVL|TRACEPARENT|TRACESTATE|OTEL_.*|TF_DATA_DIR|TF_WORKSPACE|TF_(CLI_ARGS|LOG|VAR_).*)$/;

function environmentDigest(env: ProcessEnvironment): Buffer {
  const names = Object.keys(env).filter((name) => !irrelevantVariable.test(name));
  return sha256(JSON.stringify(names.sort().map((name) => [name, env[name]])));
}

function sha256(data: string | Buffer): Buffer {
  return createHash("sha256").update(data).digest();
}

async function startsWith(file: string, prefix: Buffer): Promise<boolean> {
  await using handle = await open(file);
  const { buffer } = await handle.read(Buffer.alloc(prefix.length), 0, prefix.length);
  return buffer.equals(prefix);
}

/** A checksum, the lengths of both responses, and the responses. */
async function formatSchemas({ schemas, identities }: EncodedSchemas): Promise<readonly Buffer[]> {
  const header = Buffer.alloc(headerLength);
  header.writeUInt32LE(schemas.length, 0);
  header.writeUInt32LE(identities?.length ?? noIdentities, 4);
  const body = Buffer.concat([header, schemas, ...(identities === undefined ? [] : [identities])]);
  // Unlike `createHash`, this leaves the main thread to the command.
  return [Buffer.from(await subtle.digest("SHA-256", body)), body];
}

/** Undefined if the content is truncated or corrupt. */
function parseSchemas(content: Buffer): EncodedSchemas | undefined {
  const body = content.subarray(digestLength);
  if (body.length < headerLength || !sha256(body).equals(content.subarray(0, digestLength))) return undefined;
  const end = headerLength + body.readUInt32LE(0);
  const schemas = body.subarray(headerLength, end);
  return body.readUInt32LE(4) === noIdentities ? { schemas } : { schemas, identities: body.subarray(end) };
}
