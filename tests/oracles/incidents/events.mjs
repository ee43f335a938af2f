// What happens to a root before the responder arrives. Each event takes `{ team, root, author, random, name, expect }`,
// where `name` is a new name for an object, and logs what it has written.
import { existsSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { addressOf, applied, planOf, renamed } from "./model.mjs";

export const events = { change, rename, edit, cancel, kill, deleteAndApply };

/** The states that a responder must replace. */
export const damages = {
  truncate: ({ team, root }) => storeDamage(team, root, root.versions.at(-1).text.slice(0, 150)),
  overwrite: ({ team, root }) => storeDamage(team, root, '{"name": "not a state"}'),
  remove,
};

async function change({ team, root, author, random, name }) {
  const old = random.pick([...root.code.keys()]);
  const kind = random.pick(root.code.size > 1 ? ["add", "update", "remove"] : ["add", "update"]);
  if (kind === "remove") root.code.delete(old);
  else root.code.set(kind === "add" ? name : old, name);
  team.writeCode(root);
  await team.must(author, root, "apply -auto-approve");
  await team.wrote(root, author, applied(root.code, root.state));
}

/** Only landform's note proves a move. */
async function rename(event) {
  const { team, root, author, random, name } = event;
  if (planOf(root.code, root.state).size > 0) return change(event);
  const old = random.pick([...root.code.keys()]);
  root.code = renamed(root.code, old, name);
  team.writeCode(root, `moved {\n  from = ${addressOf(old)}\n  to = ${addressOf(name)}\n}\n`);
  await team.must(author, root, "apply -auto-approve");
  const isProven = author.tool === "landform" && !team.bucket.exceptions.unprovenMoves;
  const changes = isProven ? [`moved ${addressOf(name)}`] : undefined;
  await team.wrote(root, author, renamed(root.state, old, name), changes);
  team.writeCode(root);
}

async function edit(event) {
  const { team, root, author, random, expect } = event;
  if (root.state.size < 2) return change(event);
  const old = random.pick([...root.state.keys()]);
  const { code, stderr } = await team.run(author, root, `state rm ${addressOf(old)}`);
  const undo = author.tool === "landform" ? root.versions.at(-1).id : undefined;
  expect("the edit and its undo", [code, /-restore=(\S+)/.exec(stderr)?.[1]], [0, undo]);
  await team.wrote(root, author, new Map([...root.state].filter(([name]) => name !== old)));
}

async function cancel(event) {
  const { team, root, author } = event;
  if (planOf(root.code, root.state).size > 0) return change(event);
  const state = await interrupt(event, (child) => child.kill("SIGTERM"));
  await team.wrote(root, author, state);
}

/** Terraform loses what it has created. A later job of landform recovers it for the killed one. */
async function kill(event) {
  const { team, root, author, random, expect } = event;
  if (planOf(root.code, root.state).size > 0) return change(event);
  const state = await interrupt(event, (child) => process.kill(-child.pid, "SIGKILL"));
  const responder = team.person("landform");
  const { locks } = JSON.parse(await team.must(responder, undefined, "state locks -all -json"));
  const held = locks.filter(({ status }) => status !== "unlocked");
  expect(
    "the locks after a kill",
    held.map((lock) => [lock.root, lock.workspace, lock.job?.url ?? undefined]),
    [[root.name, "default", author.url]],
  );
  await team.must(responder, root, `force-unlock -force ${held[0].id}`);
  if (author.tool === "terraform") return;
  const [next, onlyPlans] = [team.job(), random.chance(0.5)];
  await team.must(next, root, onlyPlans ? "plan" : "apply -auto-approve");
  await team.wrote(root, author, state);
  if (onlyPlans) return;
  // The player has not seen the recovered version, which the apply has replaced at once.
  root.versions.pop();
  await team.wrote(root, next, applied(root.code, state));
}

/** Stop an apply that has created one object, and provisions the next. Returns the state with both. */
async function interrupt({ team, root, author, name }, stop) {
  const [slow, marker] = [`${name}_slow`, path.join(team.directory, name)];
  root.code.set(name, name);
  team.writeCode(
    root,
    `resource "terraform_data" "${slow}" {
      input      = "slow"
      depends_on = [${addressOf(name)}]
      provisioner "local-exec" { command = "touch '${marker}'; while kill -0 $PPID; do sleep 0.2; done" }
    }`,
  );
  const { child, done } = team.start(author, root, "apply -auto-approve");
  while (!existsSync(marker)) {
    if (child.exitCode !== null) throw new Error(`The apply ended early: ${(await done).stderr}`);
    await setTimeout(50);
  }
  stop(child);
  await done;
  root.code.set(slow, "slow");
  team.writeCode(root);
  const state = applied(root.code, root.state);
  return state.set(slow, { ...state.get(slow), isTainted: true });
}

/** The apply begins a new state. */
async function deleteAndApply(event) {
  await remove(event);
  event.root.isBegunAnew = true;
  event.root.damage = undefined;
  await change(event);
}

async function remove({ team, root }) {
  await team.bucket.remove(root.key);
  team.log.push({ root: root.name, author: undefined, changes: "deleted" });
  root.state = new Map();
  root.damage = "deleted";
}

async function storeDamage(team, root, text) {
  await team.bucket.put(root.key, text);
  team.log.push({ root: root.name, author: undefined, changes: "unreadable" });
  root.damage = "unreadable";
}
