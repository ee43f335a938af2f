// Records what the applies of one commit do to the cloud. An outcome has
//   code, error, output   the last exit code and its first error, and all that was printed
//   exitCode              as `code`, except that `code` and `error` leave out the errors of the closing read. Those come after
//                         the last change, so such an apply is judged as a finished one
//   calls                 the writes. Each has the calls that were `waiting` when its turn came, and the number of writes with an earlier `start`
//   before, objects       the cloud's objects at the start and at the end
//   members               the cloud's members at the end
//   stored                the state's resource instances
//   excess                what the apply did beyond its plan, as sentences
//   applies, struck       an outcome for each apply, and the call that has met the commit's trouble
import { withPlainName } from "../../support/cloud/spellings.mjs";
import { nameOfCall } from "./owners.mjs";
import { isWrite } from "./plan-limits.mjs";

const closingError = /^(Objects were lost with a|Objects differ after a replacement|Update did not take effect)/;

/**
 * Run `apply`, and once more if the `trouble` has struck. `strikes` gets each write and the number of those before it.
 * After a kill every call fails, and `recover` may then undo what the program has stored since.
 */
export async function recordOutcome(world, { apply, queue, trouble, strikes, recover }) {
  const applies = [];
  let writes = 0;
  let starts = 0;
  let struck;
  world.cloud.intercept = async (call) => {
    if (!isWrite(call)) return;
    call.start = starts++;
    call.waiting = await queue(call);
    if (trouble === undefined || applies.length > 0) return;
    if (struck && trouble.kind === "kill") throw new Error("The run was killed.");
    if (struck || !strikes(call, writes++)) return;
    struck = call;
    throw new Error("The service is unavailable.");
  };
  applies.push(await recordApply(world, apply));
  if (struck) {
    recover?.();
    applies.push(await recordApply(world, apply));
  }
  const [calls, excess, outputs] = ["calls", "excess", "output"].map((name) => applies.flatMap((each) => each[name]));
  return { ...applies.at(-1), before: applies[0].before, output: outputs.join(""), calls, excess, applies, struck };
}

/** The outcome of one apply, with the cloud's present `intercept`. */
export async function recordApply(world, apply) {
  const { cloud } = world;
  const before = cloud.objects;
  cloud.calls = [];
  world.output = "";
  const result = await apply();
  const calls = cloud.calls.filter(isWrite);
  world.log(`# Writes: ${calls.map((call) => `${nameOfCall(call)}${call.error ? " (fails)" : ""}`).join(", ")}`);
  const stored = world.state.resources
    .filter(({ mode }) => mode === "managed")
    .flatMap(({ instances }) => instances.map(({ attributes }) => withPlainName(attributes)));
  const { code: exitCode, excess = [] } = result;
  const error = errorOf(result);
  const code = error === undefined ? 0 : exitCode;
  const members = Object.keys(cloud.data.members);
  return {
    code,
    exitCode,
    error,
    output: world.output,
    excess,
    calls,
    stored,
    before,
    objects: cloud.objects,
    members,
  };
}

/** Whether the last plan that was printed has deferred something. */
const leavesRound = (stdout) => /deferred/i.test(stdout.split(/round \d/i).at(-1));

function errorOf({ code, stdout, stderr }) {
  if (code === 0) return undefined;
  const text = `${stderr}${stdout}`.replace(/[\s│╷╵]+/g, " ");
  const errors = text.split("Error: ").slice(1);
  const others = errors.filter((each) => !closingError.test(each));
  if (errors.length > 0 && others.length === 0 && !leavesRound(stdout)) return undefined;
  const first = others[0] ?? errors[0] ?? `exit code ${code}`;
  return /The cloud says: .*?\./.exec(first)?.[0] ?? first.slice(0, 160);
}
