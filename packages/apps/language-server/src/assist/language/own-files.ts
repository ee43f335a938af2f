import { number } from "@landform/cty";
import { borrowedFeatures, dialects, usualReleases } from "@landform/dialect";
import type { Member } from "../member.js";
import { locals, protections } from "./configuration.js";
import { argument, block, constant, flag, required, text, texts, value } from "./define.js";

/** The top level of `landform.hcl`. */
export function landformSettings(): readonly Member[] {
  const releases = [dialects.terraform, dialects.tofu].flatMap(({ name }) => usualReleases(name).toReversed());
  const choices = releases.map(({ name, version }) => `"${name}-${version}"`);
  return [
    text("dialect", "The release of Terraform or OpenTofu to behave like.", constant, { choices }),
    texts("features", "What to accept from the other tool, or from a later release.", constant, {
      choices: Object.keys(borrowedFeatures).map((name) => `"${name}"`),
    }),
    flag("exact", "Whether an apply makes Terraform's changes, and the additions only warn.", constant),
    flag("recovery", "Whether runs keep a journal, a heartbeat and copies of the state in the backend.", constant),
    flag("conditional_replacements", "Whether an apply skips the replacements that prove needless.", constant),
    block("lifecycle pattern*", "Protects or ignores the matching resources, in any module.", [
      ...protections(),
      flag("allow_shared_destroy", "Whether a plan may destroy an object that another address holds too."),
      argument("rollout", number, "How many instances of the resource or module change at a time."),
      texts("rollout_with", "The addresses of the resources and health checks that change with each instance."),
      text("takes", "About how long a change takes, such as `9m`. An apply starts slow objects first."),
    ]),
    block("review pattern*", "What an apply does not compare with the reviewed plan.", [
      value("ignore", "The attributes that may differ.", required, constant),
    ]),
    argument("read_parallelism", number, "How many objects a plan refreshes at once.", constant),
    flag("rounds", "Whether an apply takes further rounds for unknown keys and provider settings.", constant),
    flag("separate_module_folders", "Whether each environment has its own folder for downloaded modules.", constant),
    flag("self_approval", "Whether the author of a change may approve a refused apply.", constant),
    block("lint rule*", "The settings of a lint rule, or of `all`.", [flag("enabled", "Whether it runs.", constant)], {
      content: "lint",
    }),
    argument("version", number, "The version of this file's format.", constant, { choices: ["1"] }),
  ];
}

/** The top level of `landform.roots.hcl`. */
export function rootsSettings(): readonly Member[] {
  return [
    texts("roots", "Patterns of directories, which replace the search for roots."),
    texts("exclude", "Patterns of roots to leave out."),
    block("root path*", "Settings for the roots that match a path or pattern.", [
      value("for_each", "The root's environments, as a list of names or a map. Each has its own state."),
      value("on_demand", "Patterns such as dev-*, for the stages that -root=@NAME may create."),
      texts("compare_stages_with", "The environments whose states a stage reads, besides the one that it copies."),
      text("workspace", "Replaces the selected workspace."),
      text("backend", "The type of backend for the states of a Terraform Stack."),
      value("backend_config", "An object of backend arguments."),
      texts("backend_files", "Files of backend arguments."),
      value("variables", "An object of values for variables."),
      texts("var_files", "Files of values for variables."),
      texts("depends_on", "Further roots to wait for."),
      texts("ignore_dependencies", "Roots not to wait for. Their stored outputs are read."),
      texts("reads", "The files that the root's programs read. No other change selects it in doubt."),
      flag("separate_files", "Lets environments that run programs in the directory run together."),
      block("input variable*", "Sets a variable to an output of another root.", [
        text("root", "The root that has the output.", required),
        text("output", "The output's name.", required),
      ]),
    ]),
    locals(),
    block("moved*", "Moves objects from one root's state to another's, or renames a whole root.", [
      text("from", "The earlier root and address, such as `app:module.database`, or only the root.", required),
      text("to", "The new root and address, or only the root.", required),
    ]),
    block("removed*", "Says what happens to the objects of a root that has been deleted.", [
      text("from", "The path that the root had.", required),
      flag("destroy", "Whether its objects are destroyed. Otherwise they stay as they are.", required),
      text("commit", "For a root that still exists: leaves behind the state that it had in this commit."),
    ]),
  ];
}
