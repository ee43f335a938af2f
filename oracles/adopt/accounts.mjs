// Fills moto from other people's templates, adopts the account with 'aws_*', and lets Terraform judge the code.
// Usage: node oracles/adopt/accounts.mjs cluster|serverless [STEP...]
// The steps are fill, start, stacks, adopt, plan, use, operate and rebuild. All run by default.
// It needs moto_server, boto3, and Terraform 1.15 as LANDFORM_TERRAFORM_1_15. TF_CLI_CONFIG_FILE names a mirror with the AWS
// provider 6.46, archive, external, local, null and random. LANDFORM_PUBLIC_MODULES has the clones that cases.mjs lists.
// To run steps apart, LANDFORM_MOTO_URL names a running moto and LANDFORM_WORK a directory to keep.
// Run it in a network namespace that has only loopback.
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { accounts } from "./cases.mjs";
import { accountStep, fill } from "./fill.mjs";
import { here, landform, plannedChanges, root, run, terraform, timeOf, withMoto } from "./moto.mjs";
import { rebuild } from "./rebuild.mjs";

const [account, ...given] = process.argv.slice(2);
const steps = given.length > 0 ? given : ["fill", "start", "stacks", "adopt", "plan", "use", "operate", "rebuild"];
const readJson = (...parts) => JSON.parse(readFileSync(path.join(...parts), "utf8"));
const share = (part, whole) => `${part} of ${whole} (${((100 * part) / whole).toFixed(1)} %)`;
const workloads = (top, step) => JSON.parse(run(top, "python3", [path.join(here, "workloads.py"), step]).stdout);
const changedNames = ({ before, after }) =>
  Object.keys(before ?? after).filter((name) => JSON.stringify(before?.[name]) !== JSON.stringify(after?.[name]));

/** Without -take-from, no object of a stack should be offered. moto puts a stack's tags only on objects of EC2. */
function stacks(top) {
  const { objects, owned } = JSON.parse(run(root(top, "listed"), landform, ["adopt", "-json", "aws_*"]).stdout);
  const made = readJson(top, "made.json").filter(({ type }) => type.startsWith("AWS::"));
  const offered = made.filter(({ id }) => objects.some((each) => each.id === id || each.name === id));
  console.log(`${share(offered.length, made.length)} objects of stacks are offered. Left out:`, owned);
  for (const { type, id } of offered) console.log(`  offered ${type} ${id}`);
}

function adopt(top) {
  const directory = root(top, "adopted");
  const result = run(directory, landform, [
    "adopt",
    "-write",
    "-json",
    "-no-color",
    "-take-from=cloudformation",
    "aws_*",
  ]);
  writeFileSync(path.join(top, "adoption.json"), result.stdout);
  writeFileSync(path.join(top, "adoption.log"), result.stderr);
  const { objects, skipped, owned = [] } = JSON.parse(result.stdout);
  console.log(`adopt: ${timeOf(result)}, ${objects.length} blocks`);
  for (const { type, name, reason } of skipped) console.log(`  left out ${type} ${name}: ${reason}`.slice(0, 200));
  for (const { owner, count } of owned) console.log(`  left ${count} to ${owner}`);
  const addresses = new Set(objects.map(({ address }) => address));
  const counted = [...addresses].filter((each) => /_\d+$/.test(each) && addresses.has(each.replace(/_\d+$/, "")));
  console.log(`${share(counted.length, addresses.size)} names end in a counter`);
  run(directory, terraform, ["fmt", "-check"]);
}

/** A person looks up the values that the objects have. Content that the code ignores gets a value that is wrong. */
function supplyVariables(directory, variables) {
  const values = new Map(variables.map(({ name }) => [name, name.endsWith("filename") ? "code.zip" : `<${name}>`]));
  const save = () =>
    writeFileSync(path.join(directory, "terraform.tfvars.json"), JSON.stringify(Object.fromEntries(values)));
  const lookUp = (planned, existing) => {
    const name = /^<(\w+)>$/.exec(planned)?.[1];
    if (values.has(name) && typeof existing === "string") values.set(name, existing);
    else if (typeof planned === "object")
      for (const key of Object.keys(planned ?? {})) lookUp(planned[key], existing?.[key]);
    else if (/^[[{]/.test(planned) && /^[[{]/.test(existing)) lookUp(JSON.parse(planned), JSON.parse(existing));
  };
  save();
  if (!variables.some(({ description }) => !description.includes("cannot read"))) return;
  for (const { change } of plannedChanges(directory)) lookUp(change.after, change.before);
  save();
}

/** Whether the imported object is, or has inside it, one that a template has made. */
function covers({ type, change: { before } }, made) {
  if (made.type === "aws_security_group_rule") {
    const { security_group_id: group, from_port: port, type: direction } = made.values;
    const isPort = (before.from_port ?? 0) === port || before.ip_protocol === "-1";
    return type === `aws_vpc_security_group_${direction}_rule` && before.security_group_id === group && isPort;
  }
  if (made.type === "aws_route53_record")
    return type === made.type && before.name === made.values.name && before.type === made.values.type;
  const route = `${before.route_table_id}~${before.destination_cidr_block}`;
  const names = [route, before.id, before.arn, before.name, before.public_ip];
  if (made.values === undefined) return names.includes(made.id);
  // Some types make up their ID.
  const keys = [
    "role",
    "policy_arn",
    "target_id",
    "target_group_arn",
    "function_name",
    "statement_id",
    "route_table_id",
  ];
  const shared = keys.filter((key) => made.values[key]);
  const hasSameKeys = shared.length > 1 && shared.every((key) => before[key] === made.values[key]);
  return type === made.type && (names.includes(made.id) || hasSameKeys);
}

function plan(top, directory) {
  supplyVariables(directory, readJson(top, "adoption.json").written.variables);
  const changes = plannedChanges(directory);
  writeFileSync(path.join(top, "changes.json"), JSON.stringify(changes));
  const wanted = readJson(top, "made.json").filter(({ type }) => type !== "aws_s3_object");
  const missed = wanted.filter((made) => !changes.some((each) => covers(each, made)));
  console.log(`${share(wanted.length - missed.length, wanted.length)} objects of the templates are written`);
  for (const { type, address } of missed) console.log(`  missed ${type} ${address}`);
  const changing = changes.filter(({ change }) => !change.importing || change.actions[0] !== "no-op");
  console.log(`${share(changes.length - changing.length, changes.length)} blocks are imported unchanged`);
  for (const { address, change } of changing) {
    const names = changedNames(change).join(", ");
    console.log(`  ${change.actions.join(", ")} ${address}: ${names || "only its sensitivity"}`);
  }
}

/** The first apply follows a change of all content too, as when a review takes some days. */
function use(directory) {
  for (const round of ["1", "2"]) {
    const before = accountStep(directory, "use", round);
    const applied = run(directory, terraform, ["apply", "-auto-approve", "-no-color"], { mayFail: true });
    const after = accountStep(directory, "content");
    const altered = Object.keys(before).filter((key) => before[key] !== after[key]);
    const summary = /^Plan: .*|^No changes/m.exec(applied.stdout)?.[0];
    console.log(`Apply ${round}, exit ${applied.status}: ${summary}`);
    console.log(`It alters ${altered.length} of ${Object.keys(before).length} contents ${altered.join(", ")}`);
    for (const [error] of applied.stderr.matchAll(/^Error: .{0,200}/gm)) console.log(`  ${error}`);
  }
}

/** Scale, deploy, upgrade and replace. Whatever Terraform plans only afterwards would undo some of that. */
function operate(top, directory) {
  const differences = (changes) =>
    changes.flatMap(({ address, change }) => changedNames(change).map((name) => `${address}.${name}`));
  const earlier = new Set(differences(readJson(top, "changes.json")));
  const { objects } = readJson(top, "adoption.json");
  for (const address of ["aws_autoscaling_group.shop", "aws_ecs_service.shop", "aws_db_instance.shop"])
    if (!objects.some((each) => each.address === address)) console.log(`${address} was not adopted`);
  const done = workloads(top, "operate");
  const undone = differences(plannedChanges(directory)).filter((each) => !earlier.has(each));
  console.log(`After ${done.length} changes (${done.join(", ")}), the plan undoes ${undone.length} values`);
  for (const each of undone) console.log(`  ${each}`);
}

await withMoto(async (top) => {
  const directory = path.join(top, "adopted");
  if (steps.includes("fill"))
    writeFileSync(path.join(top, "made.json"), JSON.stringify(await fill(top, accounts[account])));
  if (steps.includes("start")) workloads(top, "start");
  if (steps.includes("stacks")) stacks(top);
  if (steps.includes("adopt")) adopt(top);
  if (steps.includes("plan")) plan(top, directory);
  if (steps.includes("use")) use(directory);
  if (steps.includes("operate")) operate(top, directory);
  if (steps.includes("rebuild"))
    await rebuild(directory, readJson(top, "changes.json"), () => accountStep(directory, "outside"));
});
