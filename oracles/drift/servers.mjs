// What the scripts in this folder share.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "rolldown";

export const repository = fileURLToPath(new URL("../..", import.meta.url));
export const landform = path.join(repository, "bin", "landform");

export function cleanEnvironment() {
  const isOwn = ([name]) => !/^(?:AWS_|NODE_EXTRA_CA_CERTS$|KUBE|VAULT_)/.test(name);
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(isOwn)),
    CHECKPOINT_DISABLE: "1",
    AWS_EC2_METADATA_DISABLED: "true",
  };
}

/** Import a file of this repository that is TypeScript, or that imports the packages' sources. */
export async function importSource(name) {
  const folder = mkdtempSync(path.join(tmpdir(), "landform-support-"));
  const file = path.join(folder, "source.mjs");
  await build({
    input: path.join(repository, name),
    platform: "node",
    resolve: { conditionNames: ["landform-source", "node", "default"] },
    output: { file, format: "esm", codeSplitting: false },
  });
  return import(pathToFileURL(file).href).finally(() => rmSync(folder, { recursive: true }));
}

/** Import a server of the tests. */
export function testSupport(name) {
  return importSource(`tests/support/${name}.ts`);
}

/** A function that picks a random element of a list, repeatably. */
export function seededPicker(seed) {
  let state = seed;
  return (items) => {
    state = (state * 48271) % 2147483647;
    return items[Math.floor((state / 2147483647) * items.length)];
  };
}

/** moto, and a way to call the APIs that take a form or a JSON document. */
export async function startAws(region) {
  const { url, close } = await (await testSupport("moto-server")).startMoto();
  const send = async (service, headers, body) => {
    const authorization = `AWS4-HMAC-SHA256 Credential=a/20260101/${region}/${service}/aws4_request, SignedHeaders=host, Signature=x`;
    const response = await fetch(url, { method: "POST", headers: { authorization, ...headers }, body });
    if (!response.ok) throw new Error(await response.text());
  };
  return {
    env: { AWS_ENDPOINT_URL: url, AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_MAX_ATTEMPTS: "2" },
    form: (service, parameters) => send(service, {}, new URLSearchParams(parameters)),
    json: (service, target, body) =>
      send(service, { "x-amz-target": target, "content-type": "application/x-amz-json-1.0" }, JSON.stringify(body)),
    close,
  };
}

/** The attributes of the first object in a state whose address contains `text`. */
export function objectIn({ resources }, text) {
  return resources.find(
    ({ module, type, name, instances }) => instances.length > 0 && `${module}.${type}.${name}`.includes(text),
  ).instances[0].attributes;
}
