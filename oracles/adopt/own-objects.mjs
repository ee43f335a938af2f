// Compares `adopt -write` with Terraform's `plan -generate-config-out`, for 100 objects that own-objects.py makes in moto.
// Terraform then plans the result, and applies it without its import blocks to an empty moto, where it must give the same settings.
// Usage: node oracles/adopt/own-objects.mjs [STEP...]   (steps: generate, rebuild; both by default)
// It needs moto_server, boto3, the AWS provider 6.46 through TF_CLI_CONFIG_FILE, and Terraform 1.15 as LANDFORM_TERRAFORM_1_15.
// LANDFORM_CASES is the number of copies of the objects. LANDFORM_MOTO_URL names a running moto, which is emptied.
// LANDFORM_KEEP names a file for a copy of the code. Run it in a network namespace that has only loopback.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { emptyMoto, here, landform, plannedChanges, root, run, terraform, timeOf, url, withMoto } from "./moto.mjs";
import { rebuild } from "./rebuild.mjs";

const { LANDFORM_CASES: copies = "1" } = process.env;
const steps = process.argv.length > 2 ? process.argv.slice(2) : ["generate", "rebuild"];

const lineCount = (text) => text.split("\n").filter((line) => !/^\s*(#|$)/.test(line)).length;

/** Services add objects of their own, such as local routes. The script knows its objects by their import IDs. */
function isMade({ type, change: { before } }, made) {
  const texts = Object.values(before).filter((value) => typeof value === "string");
  const hasParts = (id, separator) => id.split(separator).every((part) => texts.includes(part));
  return made.some(([kind, id]) => kind === type && ["\n", "/", "_", /(?<=^\/.*):/].some((each) => hasParts(id, each)));
}

/** References in the code, and the IDs and ARNs of other objects that stand in it as text. */
function countReferences(blocks, changes) {
  const owners = changes.flatMap(({ address, change: { before } }) =>
    [before.id, before.arn].flatMap((text) => (text ? { address, text } : [])),
  );
  const [made, missed] = [[], []];
  for (const [address, text] of blocks) {
    made.push(...(text.match(/\baws_\w+\.\w+\.\w+/g) ?? []));
    const own = new Set(owners.filter((each) => each.address === address).map((each) => each.text));
    const lines = text.split("\n").filter((line) => !/^\s*(name|Name|Env|namespace)\s+=/.test(line));
    const others = new Set(owners.map((each) => each.text).filter((each) => !own.has(each)));
    for (const line of lines)
      if ([...others].some((other) => line.includes(`"${other}"`) || line.includes(`"${other}/`)))
        missed.push(`${address}: ${line.trim()}`);
  }
  return { made: made.length, missed };
}

function generate(top, made) {
  const directory = root(top, "terraform");
  const imports = made.map(
    ([type, id], index) => `import {\n  to = ${type}.o${index}\n  id = ${JSON.stringify(id)}\n}\n`,
  );
  writeFileSync(path.join(directory, "imports.tf"), imports.join(""));
  const result = run(directory, terraform, ["plan", "-no-color", "-generate-config-out=generated.tf"], {
    mayFail: true,
  });
  const text = readFileSync(path.join(directory, "generated.tf"), "utf8");
  const errors = result.stderr.match(/^Error: /gm)?.length ?? 0;
  console.log(
    `Terraform: ${timeOf(result)}, ${text.match(/^resource/gm).length} blocks, ${lineCount(text)} lines, ${errors} errors`,
  );
  return { ...result, lines: lineCount(text) };
}

/** The values that a person would look up for the variables. */
function writeVariables(directory, variables) {
  const entryFor = ({ name }) => {
    const prefix = name.split("_")[0];
    const known = {
      filename: "code.zip",
      password: `SECRET-${prefix}-4711`,
      password_value: `SECRET-${prefix}-4711`,
      api_key: `SECRET-${prefix}-2342`,
      session_secret: `SECRET-${prefix}-1337`,
      secret_string: `{"user": "shop", "password": "SECRET-${prefix}-0815"}`,
      theme_value: "dark",
      currency_value: "EUR",
      hosts_value: "a,b",
    };
    return [name, Object.entries(known).find(([end]) => name.endsWith(end))?.[1]];
  };
  writeFileSync(
    path.join(directory, "terraform.tfvars.json"),
    JSON.stringify(Object.fromEntries(variables.map(entryFor))),
  );
}

async function compare(top) {
  await emptyMoto();
  const made = JSON.parse(run(top, "python3", [path.join(here, "own-objects.py"), url, copies]).stdout);
  const types = [...new Set(made.map(([type]) => type))];
  console.log(`${made.length} objects of ${types.length} types`);
  const baseline = steps.includes("generate") ? generate(top, made) : undefined;

  const directory = root(top, "landform");
  const adopted = run(directory, landform, ["adopt", "-write", "-json", ...types]);
  const { objects, skipped, written } = JSON.parse(adopted.stdout);
  console.log(
    `adopt: ${timeOf(adopted)}, ${objects.length} blocks, with those of objects that the services have added`,
  );
  for (const { type, name, reason } of skipped) console.log(`  left out ${type} ${name}: ${reason}`.slice(0, 200));
  const files = written.files.map((file) => readFileSync(path.join(directory, file), "utf8"));
  if ([...files, adopted.stdout, adopted.stderr].some((text) => text.includes("SECRET-")))
    throw new Error("A secret was written.");
  run(directory, terraform, ["fmt", "-check"]);
  run(directory, landform, ["lint"]);

  writeVariables(directory, written.variables);
  const all = plannedChanges(directory);
  const changes = all.filter((each) => isMade(each, made));
  const unchanged = changes.filter(({ change }) => change.importing && change.actions[0] === "no-op");
  console.log(
    `Terraform imports ${changes.length} of the ${made.length} objects, ${unchanged.length} of them unchanged`,
  );
  for (const {
    address,
    change: { actions, before, after },
  } of all.filter(({ change }) => change.actions[0] !== "no-op")) {
    const names = Object.keys(before).filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]));
    console.log(`  ${actions.join(", ")} ${address}: ${names.join(", ") || "only its sensitivity"}`);
  }
  const addresses = new Set(changes.map(({ address }) => address));
  const blocks = new Map(
    Array.from(files[0].matchAll(/^resource "(\w+)" "(\w+)" \{\n[\s\S]*?^\}\n/gm), ([text, type, name]) => [
      `${type}.${name}`,
      text,
    ]).filter(([address]) => addresses.has(address)),
  );
  const references = countReferences(blocks, changes);
  console.log(`${references.made} references, ${references.missed.length} missed`);
  for (const line of references.missed) console.log(`  ${line}`);
  const lines = lineCount(files[0].slice(0, files[0].search(/^resource/m)) + [...blocks.values()].join(""));
  console.log(`${lines} lines with the variables, without empty lines and comments`);
  if (baseline) {
    const ratio = (own, other) => (own / other).toFixed(2);
    console.log(
      `Against Terraform: lines ${ratio(lines, baseline.lines)}, time ${ratio(adopted.seconds, baseline.seconds)}, CPU ${ratio(adopted.cpu, baseline.cpu)}`,
    );
  }
  if (process.env.LANDFORM_KEEP) cpSync(path.join(directory, "adopted.tf"), process.env.LANDFORM_KEEP);
  if (!steps.includes("rebuild")) return;
  const others = files[0].slice(0, files[0].search(/^resource/m));
  writeFileSync(path.join(directory, "adopted.tf"), others + [...blocks.values()].join(""));
  await rebuild(directory, changes);
}

await withMoto(compare);
