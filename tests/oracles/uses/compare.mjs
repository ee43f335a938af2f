// Judges the answers of `landform uses` in one generated repository: by what its blocks are known to take, and by a plan.
import { createRandom } from "../../support/random.mjs";
import { cloudFile } from "./module.mjs";
import { generateRepository } from "./repository.mjs";

/** `uses` runs without these values, so it cannot know what `[var.key]` selects. */
const variables = { TF_VAR_key: "p", TF_VAR_name: "name" };

/**
 * `run(args, env)` runs landform in an empty Git repository, and `write` puts files there. Resolves to the `problems`,
 * and to the `counts` of what was compared.
 */
export async function compareSeed(seed, { run, write }, { queries = 8, plans = 2 } = {}) {
  const { files, blocks, subjects, instances } = generateRepository(seed);
  const random = createRandom(seed);
  const counts = { queries: 0, users: 0, certain: 0, needless: 0, plans: 0, changes: 0 };
  const problems = [];
  const succeed = async (args, env) => {
    const { code, stdout, stderr } = await run(args, env);
    if (code !== 0) throw new Error(`landform ${args.join(" ")} failed for seed ${seed}:\n${stderr || stdout}`);
    return stdout;
  };
  const usersOf = (subject) => [...blocks.keys()].filter((address) => blocks.get(address).value.takes.has(subject));
  const isUsed = (subject) => usersOf(subject).length > 0;
  const crossesRoots = (subject) => usersOf(subject).some((address) => rootOf(address) !== rootOf(subject));
  const draw = (candidates, number) => random.shuffled(candidates).slice(0, number);
  const all = [...subjects];
  const replaced = draw(
    instances.filter((instance) => usersOf(`${instance}.id`).length > 1),
    plans,
  );
  const asked = [
    ...draw(all.filter(crossesRoots), queries / 2),
    ...draw(all.filter(isUsed), queries / 2 - 1),
    random.pick(all),
  ];

  write(files);
  const answers = new Map();
  for (const subject of new Set([...asked, ...replaced])) {
    const { uses } = JSON.parse(await succeed(["uses", "-json", subject]));
    answers.set(subject, uses);
    counts.queries++;
    for (const problem of judge(subject, uses, blocks, counts)) problems.push(`${subject}: ${problem}`);
  }
  if (plans === 0) return { problems, counts };

  const cloudFiles = Object.keys(files).filter((name) => name.endsWith(cloudFile));
  write(Object.fromEntries(cloudFiles.map((name) => [name, null])));
  await succeed(["init", "-all"], variables);
  await succeed(["apply", "-all", "-auto-approve"], variables);
  for (const subject of replaced) {
    const listed = new Set(answers.get(subject).map(addressOf));
    const changed = changedObjects(await succeed(["plan", "-all", "-json", `-replace=${subject}`], variables));
    if (!changed.includes(subject)) problems.push(`${subject}: the plan does not replace it`);
    counts.plans++;
    counts.changes += changed.filter((address) => address !== subject).length;
    const unlisted = changed.filter((object) => object !== subject && !listed.has(object.replaceAll(/\[.*?\]/g, "")));
    for (const object of unlisted) problems.push(`${subject}: the plan changes ${object}`);
  }
  return { problems, counts };
}

/** The problems in the answer for an example of `doubtedForms`, whose output takes nothing from the subject. */
export async function compareForm(expression, { run, write }) {
  write({
    "main.tf": `resource "terraform_data" "keyed" { for_each = toset(["p", "q"]) }
      locals { ids = { p = terraform_data.keyed["p"].id, q = terraform_data.keyed["q"].id } }
      output "decoy" { value = ${expression} }`,
  });
  const { stdout } = await run(["uses", "-json", 'terraform_data.keyed["p"].id']);
  return JSON.parse(stdout).uses.map(({ address, certain }) => `${certain ? "lists" : "needlessly doubts"} ${address}`);
}

const rootOf = (address) => address.split(":")[0];
const addressOf = ({ root, address }) => `${root}:${address}`;

function* judge(subject, uses, blocks, counts) {
  for (const use of uses) {
    const block = blocks.get(addressOf(use));
    if (block === undefined) yield `lists ${addressOf(use)}, which takes nothing`;
    else if (use.file !== block.file || use.line < block.first || use.line > block.last)
      yield `places ${addressOf(use)} at ${use.file}:${use.line}`;
    if (!use.certain && !use.reason) yield `gives no reason to doubt ${addressOf(use)}`;
  }
  for (const [address, { value, file, first }] of blocks) {
    const entries = uses.filter((use) => addressOf(use) === address);
    const where = `${address} (${file}:${first})`;
    const isUser = value.takes.has(subject);
    if (isUser) counts.users++;
    if (entries.length === 0) {
      if (isUser) yield `misses ${where}`;
    } else if (entries.some(({ certain }) => certain)) {
      if (isUser) counts.certain++;
      if (!value.sure.has(subject)) yield `is wrongly certain of ${where}`;
    } else {
      if (!isUser) counts.needless++;
      if (!value.doubted.has(subject)) yield `needlessly doubts ${isUser ? "the user" : "the decoy"} ${where}`;
    }
  }
}

function changedObjects(document) {
  return JSON.parse(document).roots.flatMap(({ path, plan }) =>
    plan.resource_changes
      .filter(({ mode, change }) => mode === "managed" && change.actions[0] !== "no-op")
      .map(({ address }) => `${path}:${address}`),
  );
}
