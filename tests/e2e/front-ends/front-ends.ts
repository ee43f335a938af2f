// Each way to start a run, behind one interface. All of them run the source in the test's own process.
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { LandformError, open, openAll } from "landform";
import { onTestFinished } from "vitest";
import { main } from "../../../packages/apps/cli/src/main.js";
import { packDirectory } from "../../../packages/apps/server/src/archive/pack-directory.js";
import { executeTask } from "../../../packages/apps/server/src/job/execute-task.js";
import { plain } from "../../../packages/base/diagnostics/src/index.js";
import { startGitLabStandIn } from "../../support/forges/gitlab-stand-in.js";
import type { World } from "./world.js";

interface Request {
  /** Such as `app@dev`. Without it, the front ends for many roots take all of them. */
  readonly root?: string;
  readonly destroys?: boolean;
  /** The path of a policy. */
  readonly policy?: string;
  /** A person has accepted that an interrupted create is repeated. */
  readonly allowsUnknownCreates?: boolean;
  /** For the server: the outputs of other workspaces that it knows to be secret. */
  readonly secretOutputs?: readonly string[];
}

interface Ending {
  readonly ok: boolean;
  /** All that a person would see. */
  readonly text: string;
}

export interface FrontEnd {
  /** Plan and apply, without anybody to ask. */
  apply(request: Request): Promise<Ending>;
  /** Save a plan in the world's `planFile`. */
  save?(request: Request): Promise<Ending>;
  /** Show the saved plan, and apply it. */
  applySaved?(request: Request): Promise<Ending>;
}

export const frontEnds = {
  "one root": (world) =>
    command(world, (name, root) => ({
      words: [`-chdir=${directoryOf(root)}`, name],
      env: { TF_WORKSPACE: workspaceOf(root) },
      needsInit: true,
    })),
  "-root": (world) => command(world, (name, root) => ({ words: [`-root=${root}`, name] })),
  "-all": (world) => command(world, (name, root) => ({ words: [name, "-all", ...(root ? [`-root=${root}`] : [])] })),
  "ci apply": ciApply,
  open: (world) =>
    library(world, (root, options) =>
      open({ ...options, directory: path.join(world.directory, directoryOf(root)), workspace: workspaceOf(root) }),
    ),
  "open({ root })": (world) => library(world, (root, options) => open({ ...options, root })),
  openAll: (world) =>
    library(
      world,
      (_, { onOutput: _output, ...options }) => openAll(options),
      (root) => (root ? { roots: [root] } : {}),
    ),
  server: serverJobs,
} satisfies Record<string, (world: World) => FrontEnd>;

export type FrontEndName = keyof typeof frontEnds;

const directoryOf = (root: string) => root.split("@")[0];
const workspaceOf = (root: string) => root.split("@")[1];
const planFile = (world: World) => path.join(world.outside.directory, "saved");

async function runCommand(world: World, words: readonly string[], env = {}): Promise<Ending> {
  let text = "";
  const write = (more: string) => {
    text += more;
  };
  const terminal = {
    style: plain,
    width: 400,
    interactive: false,
    out: write,
    err: write,
    readLine: async () => "yes",
  };
  const start = process.cwd();
  process.chdir(world.directory);
  try {
    const code = await main(["node", "landform", ...words], { ...world.env, ...env }, { openTerminal: () => terminal });
    return { ok: code === 0, text };
  } finally {
    process.chdir(start);
  }
}

const policyFlags = ({ policy }: Request) => (policy ? [`-policy=${policy}`] : []);

interface CommandStart {
  readonly words: readonly string[];
  readonly env?: object;
  /** The world has initialized the environments, which have data directories of their own. */
  readonly needsInit?: boolean;
}

function command(world: World, start: (name: string, root?: string) => CommandStart): FrontEnd {
  const run = (name: string, { root }: Request, ...flags: string[]) => {
    const { words, env } = start(name, root);
    return runCommand(world, [...words, ...flags], env);
  };
  const plan = async (name: string, request: Request, ...flags: string[]) => {
    if (start(name, request.root).needsInit) await run("init", request);
    return run(name, request, ...policyFlags(request), ...flags);
  };
  return {
    apply: (request) =>
      plan(request.destroys ? "destroy" : "apply", request, `-auto-approve=${!request.allowsUnknownCreates}`),
    save: (request) => plan("plan", request, `-destroy=${request.destroys === true}`, `-out=${planFile(world)}`),
    async applySaved(request) {
      const shown = await run("show", request, planFile(world));
      const { ok, text } = await run("apply", request, ...policyFlags(request), planFile(world));
      return { ok, text: shown.text + text };
    },
  };
}

/** No pull request has shown the changes, so a second job approves them by the code that the first one prints. */
function ciApply(world: World): FrontEnd {
  let forge: Awaited<ReturnType<typeof startGitLabStandIn>> | undefined;
  onTestFinished(() => forge?.close());
  return {
    async apply(request) {
      forge ??= await startGitLabStandIn();
      for (const line of world.git("rev-list", "--reverse", "--parents", "main").split("\n")) {
        const [id, ...parents] = line.split(" ");
        forge.model.branches.set("main", forge.model.addCommit(parents, {}, "Change files", id));
      }
      const { url, repository, token } = forge.settings("bot");
      const words = ["ci", "apply", "-forge=gitlab", `-url=${url}`, `-repository=${repository}`, "-lock-timeout=0s"];
      const flags = [...policyFlags(request), ...(request.root ? [`-root=${request.root}`] : [])];
      const job = (...more: string[]) =>
        runCommand(world, [...words, ...flags, ...more], { LANDFORM_FORGE_TOKEN: token });
      const first = await job();
      const approvals = new Set(first.text.match(/-approve=\w+/g));
      return approvals.size === 0 ? first : job(...approvals);
    },
  };
}

function library(world: World, opener, selectionOf = (_root?: string) => ({})): FrontEnd {
  /** `work` returns what has the warnings of its operation. */
  const using = async ({ root, policy }: Request, work): Promise<Ending> => {
    const texts: string[] = [];
    const print = (text: string) => texts.push(text);
    const end = (ok: boolean, diagnostics) => ({
      ok,
      text: [...texts, ...diagnostics.map(({ summary, detail }) => `${summary}: ${detail}`)].join("\n"),
    });
    try {
      const { directory, env } = world;
      const opened = await opener(root, { directory, env, policies: policy ? [policy] : [], onOutput: print });
      return end(true, (await work(opened, print)).warnings);
    } catch (error) {
      if (error instanceof LandformError) return end(false, error.diagnostics);
      throw error;
    }
  };
  // A reviewer is a program, so its approval must not count as a person's.
  const applying = ({ allowsUnknownCreates }: Request) => ({
    review: () => true,
    ...(allowsUnknownCreates && { allowUnknownCreates: true }),
  });
  return {
    apply: (request) =>
      using(request, (opened) =>
        opened[request.destroys ? "destroy" : "apply"]({ ...selectionOf(request.root), ...applying(request) }),
      ),
    save: (request) =>
      using(request, async (opened) => {
        const plan = await opened.plan({ ...selectionOf(request.root), mode: request.destroys ? "destroy" : "normal" });
        await plan.save(planFile(world));
        return plan;
      }),
    applySaved: (request) =>
      using(request, async (opened, print) => {
        const plan = await opened.loadPlan(planFile(world));
        print(await plan.html());
        return opened.apply(plan, applying(request));
      }),
  };
}

/** The jobs of one run, with a stand-in for the worker. */
function serverJobs(world: World): FrontEnd {
  const artifacts = new Map();
  const journal = new Map();
  const directory = path.join(world.outside.directory, "job");
  const job = async (action: string, { root, destroys, policy, secretOutputs = [] }: Request) => {
    let text = "";
    const answers = {
      readConfiguration: () => packDirectory(path.join(world.directory, directoryOf(root)), isInstalled),
      readState: () => world.state(root),
      writeState: (_, body) => world.storeState(root, body),
      readOutputs: () => JSON.stringify({ kind: "ready", above: [] }),
      readArtifact: (name) => artifacts.get(name),
      writeArtifact: (name, body) => void artifacts.set(name, body),
      listJournal: () => [...journal.keys()].join("\n"),
      readJournal: (name) => journal.get(name),
      writeJournal: (name, body) => void journal.set(name, body),
      deleteJournal: (name) => void journal.delete(name),
    };
    const channel = {
      stopSignal: new AbortController().signal,
      log: (more: string) => (text += more),
      request: async ({ kind, name }, body) => Buffer.from((await answers[kind]?.(name, body)) ?? ""),
    };
    const task = {
      action,
      keepsPlan: true,
      workspace: workspaceOf(root),
      workingDirectory: "",
      options: { mode: destroys ? "destroy" : "normal", refresh: true, targets: [], replace: [] },
      cliArguments: {},
      problems: [],
      identities: [],
      outputFormat: "text",
      variables: [],
      env: world.env,
      secrets: [],
      secretVariables: [],
      secretOutputs,
      policies: policy
        ? [
            {
              name: "given",
              kind: policy.endsWith(".hcl") ? "hcl" : "typescript",
              source: readFileSync(policy, "utf8"),
            },
          ]
        : [],
      credentials: {},
    };
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory);
    try {
      const { holdReason } = await executeTask(directory, task, channel);
      return { ok: true, text: text + (holdReason ?? ""), isHeld: holdReason !== undefined };
    } catch (error) {
      if (error instanceof LandformError) return { ok: false, text };
      throw error;
    }
  };
  return {
    async apply(request) {
      const { ok, text, isHeld } = await job("plan", request);
      // The server applies a plan that is held only after a person has approved it.
      if (!ok || (isHeld && !request.allowsUnknownCreates)) return { ok: false, text };
      const applied = await job("apply", request);
      return { ok: applied.ok, text: text + applied.text };
    },
    async save(request) {
      const { ok, text } = await job("plan", request);
      return { ok, text };
    },
    async applySaved(request) {
      const { ok, text } = await job("apply", request);
      return { ok, text: artifacts.get("html") + text };
    },
  };
}

const isInstalled = (name: string) => name.startsWith(".terraform");
