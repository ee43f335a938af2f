// One seeded incident: some events, perhaps a damaged state, and then the steps of the recovery guide.
import { writeFileSync } from "node:fs";
import { hostname, userInfo } from "node:os";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { removeDirectory } from "../../support/directories.mjs";
import { createRandom } from "../../support/random.mjs";
import { damages, events } from "./events.mjs";
import { addressOf, changesBetween, forgetsObjects, planOf } from "./model.mjs";
import { Team } from "./team.mjs";

const eventCount = 4;
const user = `${userInfo().username}@${hostname()}`;

/** Returns the `disagreements`, the `story`, and how many `entries` the timeline has, and how many are `unnamed`. */
export async function playIncident(bucket, seed) {
  const random = createRandom(seed);
  const team = new Team(bucket, seed);
  const [disagreements, story] = [[], []];
  const expect = (subject, found, wanted) => {
    if (!isDeepStrictEqual(found, wanted))
      disagreements.push(`${subject}: ${JSON.stringify(found)} in place of ${JSON.stringify(wanted)}`);
  };
  try {
    await team.begin();
    const since = new Date().toISOString();
    const victim = random.pick(team.roots);
    for (let step = 0; step < eventCount; step++) {
      const root = random.chance(0.5) ? victim : random.pick(team.roots);
      const author = random.chance(0.6) ? team.job() : team.person("terraform");
      const kind = random.pick(Object.keys(events));
      story.push(`${kind} by ${author.tool} in ${root.name}`);
      await events[kind]({ team, root, author, random, name: `new${step}`, expect });
    }
    const damage = random.pick([...Object.keys(damages), undefined]);
    story.push(`${damage ?? "no damage"} in ${victim.name}`);
    await damages[damage]?.({ team, root: victim });

    await judgeTimeline(team, since, expect);
    await judgeFreeze(team, random.pick(team.roots.filter((root) => root !== victim)), expect);
    await judgeRestore(team, victim, random, expect);
    return { disagreements, story, ...(await judgeTimeline(team, since, expect)) };
  } catch (error) {
    return { disagreements: [...disagreements, error.message], story, entries: 0, unnamed: 0 };
  } finally {
    removeDirectory(team.directory);
  }
}

async function judgeTimeline(team, since, expect) {
  const text = await team.must(team.person("landform"), undefined, `state history -all -json -since=${since}`);
  // A lock or a failed run may store a state that changes nothing.
  const isSilent = ({ changes }) => Array.isArray(changes) && changes.length === 0;
  const entries = JSON.parse(text)
    .entries.toReversed()
    .map((entry) => ({ ...entry, changes: changesOf(entry) }))
    .filter((entry) => !isSilent(entry));
  const log = team.log.filter((write) => !isSilent(write));
  const lineOf = ({ root, changes }) => `${root}: ${[changes].flat().toSorted().join(", ")}`;
  expect("the timeline", entries.map(lineOf), log.map(lineOf));
  const { unnamedTerraform, unnamedWithoutLock } = team.bucket.exceptions;
  let unnamed = 0;
  for (const [index, write] of entries.length === log.length ? log.entries() : []) {
    const { author } = entries[index];
    const mayLackAuthor =
      (write.author?.tool === "terraform" && unnamedTerraform) || (write.isUnlocked && unnamedWithoutLock);
    if (author === null && mayLackAuthor) unnamed++;
    else
      expect(
        `the author of "${lineOf(write)}"`,
        author && [author.user, author.job_url, author.actor],
        write.author ? [user, write.author.url ?? null, write.author.actor ?? null] : null,
      );
  }
  return { entries: entries.length, unnamed };
}

function changesOf({ deleted, unreadable, changes }) {
  if (deleted) return "deleted";
  if (unreadable !== null) return "unreadable";
  return changes?.map(({ action, address }) => `${action} ${address}`) ?? "unknown";
}

/** All roots get a change, which neither tool may apply. */
async function judgeFreeze(team, healthy, expect) {
  await team.must(team.person("landform"), undefined, "state locks -all -freeze=INC-4711");
  const stored = () => Promise.all(team.roots.map(({ key }) => team.bucket.get(key)));
  const before = await stored();
  for (const root of team.roots) team.writeCode(root, 'resource "terraform_data" "frozen_out" {}\n');
  for (const [author, root, line] of [
    [team.person("terraform"), healthy, "apply -auto-approve"],
    [team.job(), undefined, "apply -all -auto-approve"],
  ]) {
    const { code, stdout, stderr } = await team.run(author, root, line);
    expect(`${author.tool}'s apply in the freeze`, [code, (stdout + stderr).includes("INC-4711")], [1, true]);
  }
  expect("the states in the freeze are unchanged", isDeepStrictEqual(await stored(), before), true);
  for (const root of team.roots) team.writeCode(root);
}

/** The restore must ask if, and only if, the state is damaged or an object is forgotten. */
async function judgeRestore(team, root, random, expect) {
  const version = random.pick(root.versions);
  const serialOf = ({ text }) => JSON.parse(text).serial;
  const highest = Math.max(...root.versions.map(serialOf));
  const file = path.join(team.directory, "backup.tfstate");
  writeFileSync(file, version.text);
  // A state that is begun anew uses its serials again.
  const name = random.pick([version.id, file, ...(root.isBegunAnew ? [] : [serialOf(version)])]);
  const [responder, restore] = [team.job(), `state recover -lock=false -restore=${name}`];
  const needsApproval = root.damage === "unreadable" || forgetsObjects(root.versions.at(-1).state, version.state);
  const { code, stderr } = await team.run(responder, root, restore);
  expect("the restore asks", [code, stderr.includes("-auto-approve")], [Number(needsApproval), needsApproval]);
  if (code !== 0) await team.must(responder, root, `${restore} -auto-approve`);
  const changes = root.damage === "unreadable" ? "unknown" : changesBetween(root.state, version.state);
  await team.wrote(root, responder, version.state, changes);
  team.log.at(-1).isUnlocked = true;
  expect("the restored serial is the highest", serialOf(root.versions.at(-1)) > highest, true);

  await team.must(team.person("landform"), undefined, "state locks -all -thaw");
  const lines = (await team.must(team.person("terraform"), root, "plan -json")).trim().split("\n");
  const planned = lines.map((line) => JSON.parse(line)).filter(({ type }) => type === "planned_change");
  expect(
    "Terraform's plan after the restore",
    planned.map(({ change }) => `${change.action} ${change.resource.addr}`).sort(),
    [...planOf(root.code, root.state)].map(([each, action]) => `${action} ${addressOf(each)}`).sort(),
  );
}
