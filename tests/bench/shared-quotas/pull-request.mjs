import { execFileSync } from "node:child_process";
import { appendFileSync } from "node:fs";
import path from "node:path";
import { importSource } from "../../support/import-source.mjs";

/** Commit `directory`, and open a pull request that affects every root, on a stand-in for GitLab. */
export async function openPullRequest(directory, env) {
  const { startGitLabStandIn } = await importSource("tests/support/forges/gitlab-stand-in.ts");
  const { model, settings, close } = await startGitLabStandIn();
  const identity = ["-c", "user.name=bench", "-c", "user.email=bench@example.test"];
  const git = (line) =>
    execFileSync("git", [...identity, ...line.split(" ")], { cwd: directory, env, encoding: "utf8" });
  function commit(branch, parents) {
    git(`checkout -qb ${branch}`);
    git("add *.tf *.lock.hcl");
    git(`commit -qm ${branch}`);
    model.branches.set(branch, model.addCommit(parents, {}, branch, git("rev-parse HEAD").trim()));
    return model.branches.get(branch);
  }
  git("init -q");
  const base = commit("main", []);
  appendFileSync(path.join(directory, "modules/network/main.tf"), "locals { edited = true }\n");
  commit("change", [base]);
  const { url, repository, token } = settings("bot");
  return {
    flags: `-forge=gitlab -url=${url} -repository=${repository} -pull=${await model.openPull("change")}`,
    env: { LANDFORM_FORGE_TOKEN: token, LANDFORM_REVIEW_KEY: "0123456789abcdef".repeat(2) },
    close,
  };
}
