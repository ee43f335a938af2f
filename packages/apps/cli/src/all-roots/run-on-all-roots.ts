import { invariant } from "@landform/diagnostics";
import type { Command } from "../command.js";
import { apply, destroy, plan } from "./change-commands.js";
import { drift } from "./drift-command.js";
import { fmt } from "./fmt-command.js";
import { stateHistory } from "./history-command.js";
import { graph, init, output, show, validate, why } from "./inspect-commands.js";
import { lint } from "./lint-command.js";
import { stateList } from "./list-command.js";
import { workspaceList } from "./list-environments.js";
import { modules, providers } from "./list-requirements.js";
import { upgradesOfAllRoots } from "./list-upgrades.js";
import { modulesLockOfAllRoots } from "./lock-modules.js";
import { providersLock } from "./lock-providers-command.js";
import { stateLocks } from "./locks-command.js";
import { moves } from "./moves-command.js";
import { types } from "./types-command.js";
import { backendBootstrap, render } from "./unit-commands.js";

const commands: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    init,
    types,
    validate,
    plan,
    apply,
    destroy,
    output,
    graph,
    drift,
    moves,
    why,
    modules,
    providers,
    state_history: stateHistory,
    state_list: stateList,
    state_locks: stateLocks,
    workspace_list: workspaceList,
    env_list: workspaceList,
    providers_lock: providersLock,
    modules_lock: modulesLockOfAllRoots,
    upgrade: upgradesOfAllRoots,
    render: render.all,
    backend_bootstrap: backendBootstrap.all,
  }),
);

/** The command that runs on every root module below the working directory. It takes its arguments without `-all`. `runHere` runs the command without `-all`. */
export function commandForAllRoots(name: string, runHere: Command["run"]): Command {
  if (name === "show") return show(runHere);
  if (name === "fmt") return fmt(runHere);
  if (name === "lint") return lint(runHere);
  const command = commands.get(name);
  invariant(command !== undefined, "only these commands accept -all");
  return command;
}
