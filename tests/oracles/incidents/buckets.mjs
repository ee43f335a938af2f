// Versioned buckets, with the access of a person who has their credentials. Each starter returns `block(name)`, `env`,
// `close()`, and `get`, `put` and `remove` for the state of that name. `get` gives `{ id, text }`, or undefined.

import path from "node:path";
import {
  CreateBucketCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  PutBucketVersioningCommand,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { removeDirectory, temporaryDirectory } from "../../support/directories.mjs";
import { startGcs } from "../../support/servers/gcs.mjs";
import { isOnPath, startProgram } from "../../support/servers/loopback.mjs";
import { freePort } from "../../support/servers/ports.mjs";
import { s3Block } from "../history/buckets.mjs";
import { exceptions } from "./exceptions.mjs";

export const haveMinio = isOnPath("minio");

export const buckets = { minio, gcs };

async function minio() {
  const directory = temporaryDirectory();
  const address = `127.0.0.1:${await freePort()}`;
  const url = `http://${address}`;
  const credentials = { accessKeyId: "tester", secretAccessKey: "tester-key" };
  process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = "true";
  const client = new S3Client({
    endpoint: url,
    region: "us-east-1",
    credentials,
    forcePathStyle: true,
    maxAttempts: 1,
  });
  const Bucket = "states";
  const stop = await startProgram(
    [
      "minio",
      "server",
      "--certs-dir",
      path.join(directory, "certs"),
      "--address",
      address,
      path.join(directory, "data"),
    ],
    () => client.send(new CreateBucketCommand({ Bucket })),
    {
      MINIO_ROOT_USER: credentials.accessKeyId,
      MINIO_ROOT_PASSWORD: credentials.secretAccessKey,
      MINIO_BROWSER: "off",
      MINIO_UPDATE: "off",
    },
  );
  await client.send(new PutBucketVersioningCommand({ Bucket, VersioningConfiguration: { Status: "Enabled" } }));
  return {
    exceptions: exceptions.minio,
    block: (name) => s3Block(url, name),
    env: { AWS_ACCESS_KEY_ID: credentials.accessKeyId, AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey },
    async get(Key) {
      try {
        const { VersionId, Body } = await client.send(new GetObjectCommand({ Bucket, Key }));
        return { id: VersionId, text: await Body.transformToString() };
      } catch (error) {
        if (error.name === "NoSuchKey") return undefined;
        throw error;
      }
    },
    put: (Key, Body) => client.send(new PutObjectCommand({ Bucket, Key, Body })),
    remove: (Key) => client.send(new DeleteObjectCommand({ Bucket, Key })),
    close() {
      client.destroy();
      stop();
      removeDirectory(directory);
    },
  };
}

async function gcs() {
  const server = await startGcs({ keepsVersions: true });
  const objectOf = (name) => encodeURIComponent(`${name}/default.tfstate`);
  const urlOf = (name) => `${server.url}/storage/v1/b/states/o/${objectOf(name)}`;
  const upload = `${server.url}/upload/storage/v1/b/states/o?uploadType=media`;
  return {
    ...server,
    exceptions: exceptions.gcs,
    async get(name) {
      const found = await fetch(urlOf(name));
      if (found.status === 404) return undefined;
      return { id: (await found.json()).generation, text: await (await fetch(`${urlOf(name)}?alt=media`)).text() };
    },
    put: (name, body) => fetch(`${upload}&name=${objectOf(name)}`, { method: "POST", body }),
    remove: (name) => fetch(urlOf(name), { method: "DELETE" }),
  };
}
