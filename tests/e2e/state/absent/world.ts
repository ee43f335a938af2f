// A checkout with a bucket, in which a test can remove, deny or damage whatever a command reads.
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { expect, onTestFinished } from "vitest";
import { inProcessSandbox } from "../../../support/in-process-sandbox.js";
import { landform } from "../../../support/sandbox.js";
import { backendBlock, listen } from "../../../support/servers/loopback.mjs";

/** Another build's `bin/landform`, to see which cases it fails. */
const otherBuild = process.env.LANDFORM_OTHER_BUILD;

const isRoot = process.getuid?.() === 0;
/** Makes the modes of files count for root too. */
const obeyingModes = ["--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all"];
export const canDenyFiles =
  process.platform !== "win32" && (!isRoot || spawnSync("setpriv", [...obeyingModes, "true"]).status === 0);

export type World = Awaited<ReturnType<typeof createWorld>>;

/** A place is the path of a file, or `s3:KEY`. With `reference`, that program runs the commands instead of landform. */
export async function createWorld(reference?: string) {
  const bucket = await startBucket();
  const box = inProcessSandbox({ ".git/HEAD": "" });
  const env: Record<string, string> = {
    AWS_ENDPOINT_URL: bucket.url,
    AWS_ACCESS_KEY_ID: "test",
    AWS_SECRET_ACCESS_KEY: "test",
    AWS_EC2_METADATA_DISABLED: "true",
    TF_INPUT: "0",
    TF_CLI_ARGS: "-no-color",
  };
  const keyOf = (place: string) => (place.startsWith("s3:") ? place.slice(3) : undefined);
  const fileOf = (place: string) => path.join(box.directory, place);
  let hasDeniedFiles = false;

  /** A line may start with variables, as in a shell. */
  async function run(line: string) {
    const words = line.split(" ");
    const start = words.findIndex((word) => !/^[A-Z_]+=/.test(word));
    const own = { ...env, ...Object.fromEntries(words.slice(0, start).map((word) => word.split("="))) };
    const [argv, program] = [words.slice(start), reference ?? otherBuild];
    const { code, stdout, stderr } =
      hasDeniedFiles && isRoot
        ? await box.run([...obeyingModes, program ?? landform, ...argv], { env: own, program: "setpriv" })
        : await box.run(argv, { env: own, ...(program && { program }) });
    return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
  }

  const read = (place: string) => {
    const key = keyOf(place);
    if (key !== undefined) return bucket.objects.get(key);
    return existsSync(fileOf(place)) ? readFileSync(fileOf(place)) : undefined;
  };
  const write = (contents: Readonly<Record<string, string | Buffer>>) => {
    for (const [place, content] of Object.entries(contents)) {
      const key = keyOf(place);
      if (key !== undefined) bucket.objects.set(key, Buffer.from(content));
      else if (typeof content === "string") box.write({ [place]: content });
      else writeFileSync(fileOf(place), content);
    }
  };
  return {
    directory: box.directory,
    isReference: reference !== undefined,
    env,
    /** Requests such as `GET KEY` and `LIST PREFIX` that the bucket refuses. */
    denials: bucket.denials,
    run,
    read,
    write,
    async ok(...lines: string[]) {
      let last = "";
      for (const line of lines) {
        const { code, text } = await run(line);
        expect(code, `${line}: ${text}`).toBe(0);
        last = text;
      }
      return last;
    },
    remove(place: string) {
      const key = keyOf(place);
      if (key === undefined) rmSync(fileOf(place), { recursive: true });
      else bucket.objects.delete(key);
    },
    deny(place: string) {
      const key = keyOf(place);
      if (key !== undefined) return void bucket.denials.push(new RegExp(`^\\w+ ${RegExp.escape(key)}$`));
      chmodSync(fileOf(place), 0);
      hasDeniedFiles = true;
    },
    /** Keep the first half, or drop the last `count` bytes. */
    truncate(place: string, count?: number) {
      const bytes = read(place);
      write({ [place]: bytes.subarray(0, count === undefined ? bytes.length >> 1 : -count) });
    },
    edit(place: string, from: string | RegExp, to: string) {
      const text = String(read(place));
      expect(text).toMatch(from);
      write({ [place]: text.replace(from, to) });
    },
  };
}

async function startBucket() {
  const objects = new Map<string, Buffer>();
  const denials: RegExp[] = [];
  const answer = (method: string, url: URL, body: Buffer, isCreate: boolean) => {
    const key = decodeURIComponent(url.pathname).split("/").slice(2).join("/");
    const prefix = url.searchParams.get("prefix") ?? "";
    const failure = (status: number, code: string) => [status, `<Error><Code>${code}</Code></Error>`];
    if (denials.some((each) => each.test(key === "" ? `LIST ${prefix}` : `${method} ${key}`)))
      return failure(403, "AccessDenied");
    if (key === "") {
      const keys = [...objects.keys()].filter((each) => each.startsWith(prefix)).sort();
      const contents = keys.map((each) => `<Contents><Key>${each}</Key></Contents>`).join("");
      const head = `<Name>states</Name><Prefix>${prefix}</Prefix><KeyCount>${keys.length}</KeyCount>`;
      return [200, `<ListBucketResult>${head}<IsTruncated>false</IsTruncated>${contents}</ListBucketResult>`];
    }
    if (method === "DELETE") return [objects.delete(key) ? 204 : 200, ""];
    if (method === "PUT" && isCreate && objects.has(key)) return failure(412, "PreconditionFailed");
    if (method === "PUT") objects.set(key, body);
    const stored = objects.get(key);
    if (stored === undefined) return failure(404, "NoSuchKey");
    return [200, method === "PUT" ? "" : stored, { etag: `"${hash("md5", stored)}"` }];
  };
  const server = createServer(async (request, response) => {
    const sent = Buffer.concat(await request.toArray());
    const url = new URL(request.url, "http://bucket");
    const [status, body, headers] = answer(request.method, url, sent, request.headers["if-none-match"] === "*");
    response.writeHead(status, { ...headers, "content-length": body.length }).end(body);
  });
  const url = `http://127.0.0.1:${await listen(server)}`;
  onTestFinished(() => server.close().closeAllConnections());
  return { url, objects, denials };
}

const bucketSettings = (key: string) => ({
  bucket: "states",
  key,
  region: "us-east-1",
  use_path_style: true,
  use_lockfile: true,
  skip_credentials_validation: true,
  skip_requesting_account_id: true,
  skip_s3_checksum: true,
});

export const s3 = (key: string) => backendBlock("s3", bucketSettings(key));

/** A data source called `network`. */
export function remoteState(workspace: string, more = "", backend = "s3", config = bucketSettings("network")) {
  return `data "terraform_remote_state" "network" {
  backend   = "${backend}"
  workspace = ${workspace}
  config    = ${JSON.stringify(config)}
  ${more}
}
`;
}

export const resource = (name: string) => `resource "terraform_data" "${name}" {}\n`;

/** A state with the object `terraform_data.a`. */
export function state(more = {}): string {
  const instances = [{ schema_version: 0, attributes: { id: "1", input: null, output: null, triggers_replace: null } }];
  const provider = 'provider["terraform.io/builtin/terraform"]';
  const resources = [{ mode: "managed", type: "terraform_data", name: "a", provider, instances }];
  return JSON.stringify({ version: 4, terraform_version: "1.11.4", serial: 3, lineage: "l", resources, ...more });
}

/** A state with only the output `zone`. */
export const stateWithZone = (value = "a") => state({ resources: [], outputs: { zone: { value, type: "string" } } });
