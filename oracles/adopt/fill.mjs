import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { emptyMoto, here, objectsInState, root, run, sources, terraform } from "./moto.mjs";

export function accountStep(directory, ...args) {
  const { stdout, stderr } = run(directory, "python3", [path.join(here, "account.py"), ...args]);
  process.stdout.write(stderr);
  return JSON.parse(stdout);
}

/** Fill an empty moto, and return the objects that the templates have made. What moto cannot create is left out. */
export async function fill(top, { modules, stacks }) {
  await emptyMoto();
  const prepared = accountStep(top, "prepare");
  rmSync(path.join(top, "modules"), { recursive: true, force: true });
  const calls = modules.map((source) => {
    const name = path.basename(source);
    const copy = path.join(top, "modules", name);
    cpSync(path.join(sources, source), copy, { recursive: true });
    for (const file of readdirSync(copy).filter((each) => each.endsWith(".tf")))
      writeFileSync(path.join(copy, file), asChildModule(readFileSync(path.join(copy, file), "utf8"), prepared));
    return `module "${name}" {\n  source = "../modules/${name}"\n}\n`;
  });
  const directory = root(top, "templates", { "calls.tf": calls.join("") });
  const { stderr } = run(directory, terraform, ["apply", "-auto-approve", "-no-color"], { mayFail: true });
  for (const [error] of stderr.matchAll(/^Error: .{0,200}/gm)) console.log(error);
  const applied = objectsInState(directory).map(({ address, type, values }) => ({
    address,
    type,
    id: values.id,
    values,
  }));
  return [...applied, ...accountStep(top, "stacks", ...stacks.map((each) => path.join(sources, each)))];
}

/** What a template leaves to its user. */
const blanks = {
  REGION: "us-east-1",
  VPC_CIDRS: "10.4.0.0/16",
  AVAILABILITY_ZONES: ["us-east-1a", "us-east-1b"],
  PUBLIC_SUBNETS: ["10.4.1.0/24", "10.4.2.0/24"],
  PRIVATE_SUBNETS: ["10.4.11.0/24", "10.4.12.0/24"],
};

/** The code of a root module without its provider and the settings that moto lacks, and with real objects in place of made-up ones. */
function asChildModule(code, prepared) {
  return code
    .replace(/^(?:provider "\w+"|terraform) ?\{\r?\n[\s\S]*?^\}/gm, "")
    .replace(/^ *provider += aws\.files\n/gm, "")
    .replace(/^(variable "sns_endpoint" \{)/m, '$1\n  default = "operators@example.com"')
    .replace(/^ *(?:enable_resource_name_dns_a_record|private_dns_hostname_type)_on_launch .*\n/gm, "")
    .replaceAll('"10.1.64.0/19"', '"172.20.64.0/19"')
    .replace(/"REPLACE_ME_WITH_AWS_(\w+)"/g, (_, name) => JSON.stringify(blanks[name]))
    .replace(/= "\.\//g, () => '= "${path.module}/')
    .replace(/"arn:aws-test:acm:.*"/g, `"${prepared.certificate}"`)
    .replace(/"arn:aws-test:kms:.*"/g, `"${prepared.key}"`)
    .replace(/"arn:aws-test:iam::0+:policy\/boundaries"/g, `"${prepared.boundary}"`)
    .replaceAll("/hostedzone/Z1AFAKE1ZON3YO", prepared.zone)
    .replaceAll("eipalloc-012345a678b9cdefa", prepared.address)
    .replaceAll("ami-12345678", prepared.image)
    .replaceAll("testingBucket", "cluster-files")
    .replace(/(availability_zone += )"us-test-1/g, '$1"us-east-1');
}
