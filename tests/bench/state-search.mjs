// Times a search of all states against `terraform state pull` and jq, eight at once in initialized roots. The search may take
// half their time. With --memory, it measures the search's memory at a tenth of the states and at all, and skips Terraform.
// Usage: node tests/bench/state-search.mjs [STATES=100] [RUNS=3] [--memory]
// Each state has 240 objects, and is in an S3 bucket on loopback that answers after 100 ms. It needs GNU time.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { temporaryDirectory } from "../support/directories.mjs";
import { median } from "../support/median.mjs";
import { backendBlock } from "../support/servers/loopback.mjs";

const { values: options, positionals } = parseArgs({
  options: { memory: { type: "boolean" } },
  allowPositionals: true,
});
const [count = 100, runs = 3] = positionals.map(Number);
const landform = fileURLToPath(
  new URL(process.env.LANDFORM_DEV ? "../../scripts/dev.mjs" : "../../bin/landform", import.meta.url),
);

const settings = Object.fromEntries(
  Array.from({ length: 16 }, (_, index) => [`setting_${index}`, `a value of usual length ${index}`]),
);
const instances = Array.from({ length: 240 }, (_, index) => {
  const value = { size: index === 7 ? "large" : "small", ip: `10.0.3.${index}`, ...settings };
  const input = { value, type: ["map", "string"] };
  return {
    index_key: index,
    schema_version: 0,
    attributes: { id: `item-${index}`, input, output: input, triggers_replace: null },
  };
});
const resources = [
  {
    mode: "managed",
    type: "terraform_data",
    name: "item",
    provider: 'provider["terraform.io/builtin/terraform"]',
    instances,
  },
];
const state = JSON.stringify(
  { version: 4, terraform_version: "1.11.4", serial: 1, lineage: "a", outputs: {}, resources },
  undefined,
  2,
);

const server = createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url, "http://bucket");
  const answer = () => {
    if (searchParams.has("list-type"))
      response.end("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
    else if (pathname.endsWith(".tfstate")) response.writeHead(200, { "content-length": state.length }).end(state);
    else response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
  };
  setTimeout(answer, 100);
}).listen(0, "127.0.0.1");
await once(server, "listening");

function repository(size) {
  const offline = {
    skip_credentials_validation: true,
    skip_requesting_account_id: true,
    skip_metadata_api_check: true,
  };
  const bucket = {
    bucket: "states",
    region: "us-east-1",
    use_path_style: true,
    endpoints: { s3: `http://127.0.0.1:${server.address().port}` },
  };
  const code = (index) =>
    `${backendBlock("s3", { ...bucket, ...offline, key: `r${index}.tfstate` })}\nresource "terraform_data" "item" { count = 240 }\n`;
  return temporaryDirectory(
    Object.fromEntries(Array.from({ length: size }, (_, index) => [`r${index}/main.tf`, code(index)])),
  );
}

const env = {
  ...process.env,
  AWS_ACCESS_KEY_ID: "test",
  AWS_SECRET_ACCESS_KEY: "test",
  AWS_EC2_METADATA_DISABLED: "true",
  CHECKPOINT_DISABLE: "1",
};

/** `script` must print `rows` lines. */
async function measure(script, cwd, rows) {
  const { stdout, stderr } = await promisify(execFile)("time", ["-f", "%e %U %S %M", "sh", "-c", script], { cwd, env });
  if (stdout.split("\n").length - 1 !== rows) throw new Error(`${script} printed:\n${stdout.slice(-2000)}${stderr}`);
  const [seconds, user, system, kibibytes] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { seconds, processor: user + system, mebibytes: Math.round(kibibytes / 1024) };
}

const search = `'${landform}' state list -all '-where=self.input.size == "large"' -show=self.input.ip`;
const filter = '.resources[].instances[].attributes.input.value | select(.size == "large") | .ip';
const peer = `ls | xargs -P8 -I{} sh -c 'terraform -chdir={} state pull | jq "$0"' '${filter}'`;
const figures = ({ seconds, processor }) => `${seconds.toFixed(1)} s (${processor.toFixed(1)} processor s)`;

try {
  if (options.memory) {
    for (const size of [Math.ceil(count / 10), count]) {
      const result = await measure(search, repository(size), size);
      console.log(`${size} states: ${result.mebibytes} MiB, ${figures(result)}`);
    }
  } else {
    const [fresh, initialized] = [repository(count), repository(count)];
    await measure("ls | xargs -P8 -I{} terraform -chdir={} init > /dev/null", initialized, 0);
    const pairs = [];
    for (let run = 0; run < runs; run++)
      pairs.push([await measure(search, fresh, count), await measure(peer, initialized, count)]);
    const [own, other] = median(pairs, ([first, second]) => first.seconds / second.seconds);
    const ratio = (own.seconds / other.seconds).toFixed(2);
    console.log(
      `${count} states of ${Math.round(state.length / 1000)} kB: search ${figures(own)}, terraform and jq ${figures(other)}, ratio ${ratio}`,
    );
  }
} finally {
  server.close();
}
