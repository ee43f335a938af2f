// What only a real Gitea can show. These tests share the server of contract.test.ts, because starting one is costly.
import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { connectForge, forgeFromEnvironment, readWebhook } from "@landform/forge";
import { expect, it, onTestFinished, vi } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { startJsonService } from "../../support/servers/loopback.mjs";

const workflow = "on: pull_request\njobs:\n  plan:\n    runs-on: any\n    steps:\n      - run: landform ci plan\n";

export function giteaTests(site: () => ReturnType<typeof JSON.parse>): void {
  it("lists a file that became a link, and not the changes of a merged base branch", async () => {
    const { repository } = site();
    const box = sandbox();
    const script = `git clone -q ${repository.cloneUrl()} . && git config user.name a && git config user.email a@example.test
      git checkout -qb link origin/feature/a && ln -sf elsewhere README.md && git commit -qam Link
      git merge -q --no-edit main && git push -q origin link`;
    expect(await box.run(["-ec", script], { program: "sh" })).toMatchObject({ code: 0 });
    const forge = await connectForge(repository.settings(), { env: {} });
    const changed = await forge.changedFiles(await repository.head("main"), await repository.head("link"));
    expect(changed.sort()).toEqual(["README.md", "gone.tf", "net work/né.tf", "old.tf"]);
  });

  it("takes a reader's pull request without a branch for a fork's, and notices an edit", async () => {
    const { repository, users } = site();
    const url = new URL(repository.cloneUrl());
    [url.username, url.password] = ["reader", users.reader.token];
    const script = `git clone -q ${url} . && git -c user.name=a -c user.email=a@example.test commit -qm A --allow-empty
      git push -q origin HEAD:refs/for/main/idea`;
    expect(await sandbox().run(["-ec", script], { program: "sh" })).toMatchObject({ code: 0 });
    const forge = await connectForge(repository.settings(), { env: {} });
    const pull = (await forge.openPullRequests()).at(-1);
    expect(pull).toMatchObject({ author: "reader", fromFork: true });
    const comment = await forge.createComment(pull.number, "0");
    expect(await forge.isUnedited(comment)).toBe(true);
    // Most often within the same second, so that the times stay equal.
    const { id } = await forge.createComment(pull.number, "Hello");
    expect(await forge.isUnedited(await forge.updateComment(pull.number, id, "Edited"))).toBe(false);
  });

  it("gets signed deliveries, and lets a job of Gitea Actions comment and unblock the merge", async () => {
    const { gitea, users, repository } = site();
    const receiver = await startJsonService(() => [200, {}]);
    onTestFinished(receiver.close);
    const admin = await connectForge(repository.settings(), { env: {} });
    await admin.ensureWebhook(receiver.url, "old");
    const webhook = await admin.ensureWebhook(receiver.url, "secret");
    await repository.protect("main", ["landform"]);
    const head = await repository.commit("ci", { ".gitea/workflows/plan.yml": workflow }, { from: "main" });
    const pull = await repository.openPull("ci");

    const read = (secret: string) =>
      receiver.requests.map(({ headers, body }) =>
        readWebhook("gitea", new Headers(headers), Buffer.from(body), secret),
      );
    await expect.poll(() => read("secret")).toContainEqual({ type: "push", branch: "ci" });
    await expect.poll(() => read("secret")).toContainEqual({ type: "pull", number: pull });
    expect(read("old").filter(Boolean)).toEqual([]);
    await admin.deleteWebhook(webhook);

    const { token } = await users.owner.api("POST", `${repository.route}/actions/runners/registration-token`);
    const job = forgeFromEnvironment(await takeJob(gitea.url, token), {}, new DiagnosticList());
    expect(job).toMatchObject({ pull, commit: head, runUrl: `${gitea.url}/owner/infra/actions/runs/1?by_index=1` });
    const forge = await connectForge(job.settings, { env: {} });
    const author = await forge.account();
    expect(await forge.createComment(pull, "A plan")).toMatchObject({ author: "gitea-actions" });
    const [comment] = await forge.comments(pull);
    expect(await forge.updateComment(pull, comment.id, "Another")).toMatchObject({ author, body: "Another" });
    // This token does not see the activity of a private repository, so only the author's reaction proves a text.
    const approval = await admin.createComment(pull, "Approved");
    const isProvenBy = async (user) => {
      const route = `${repository.route}/issues/comments/${approval.id}/reactions`;
      await user.api("POST", route, { content: "+1" });
      const isProven = await forge.isUnedited(approval);
      await user.api("DELETE", route, { content: "+1" });
      return isProven;
    };
    await expect.poll(() => isProvenBy(users[approval.author]), { interval: 500, timeout: 60_000 }).toBe(true);
    expect(await isProvenBy(users.reader)).toBe(false);
    const issue = await forge.createIssue("Drift", "a");
    expect(await forge.ownIssues()).toEqual([issue]);
    expect(await forge.updateIssue(issue.number, { open: false })).toMatchObject({ open: false });
    expect([await forge.mayWrite("bot"), await forge.mayWrite("reader")]).toEqual([true, false]);
    expect(await forge.branchHead(await forge.defaultBranch())).toBe((await forge.commit(head)).parents[0]);

    await expect(repository.merge(pull)).rejects.toThrow("Not all required status checks successful");
    await forge.setStatus(head, { context: "landform", state: "success", description: "Planned" });
    expect(await forge.statuses(head)).toContainEqual({
      context: "landform",
      state: "success",
      description: "Planned",
      author,
    });
    const merged = await repository.merge(pull, { style: "rebase", deleteBranch: true });
    expect(await forge.mergedPullRequests(merged)).toMatchObject([
      { number: pull, headCommit: head, headBranch: "ci" },
    ]);
  });

  it("does not take a member of a reading team for a writer", async () => {
    const { gitea, users } = site();
    const { owner, bot } = users;
    await owner.api("POST", "/orgs", { username: "company" });
    const repository = await gitea.createRepository(owner, "infra", {}, { organization: "company" });
    const addTeam = async (member: string, permission: string) => {
      const units_map = { "repo.code": permission, "repo.pulls": permission };
      const team = { name: permission, permission, units_map, includes_all_repositories: true };
      await owner.api("PUT", `/teams/${(await owner.api("POST", "/orgs/company/teams", team)).id}/members/${member}`);
    };
    const [writer, admin] = await Promise.all(
      [bot, owner].map((user) => connectForge(repository.settings(user), { env: {} })),
    );
    await addTeam("bot", "write");
    expect([await writer.mayWrite("owner"), await writer.mayWrite("reader")]).toEqual([true, false]);
    await addTeam("reader", "read");
    await expect(writer.mayWrite("reader")).rejects.toThrow("of an owner of the organization");
    expect([await admin.mayWrite("bot"), await admin.mayWrite("reader")]).toEqual([true, false]);
  });
}

/** Register as a runner and take one job. Returns the variables that a runner would set for it. */
async function takeJob(url: string, token: string): Promise<Record<string, string>> {
  const call = async (method: string, message: object, headers = {}) => {
    const request = {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify(message),
    };
    return (await fetch(`${url}/api/actions/runner.v1.RunnerService/${method}`, request)).json();
  };
  const { runner } = await call("Register", { name: "test", token, labels: ["any"] });
  const credentials = { "x-runner-uuid": runner.uuid, "x-runner-token": runner.token };
  const { context, secrets } = await vi.waitUntil(async () => (await call("FetchTask", {}, credentials)).task, {
    timeout: 60_000,
    interval: 250,
  });
  const GITHUB_EVENT_PATH = path.join(sandbox({ "event.json": JSON.stringify(context.event) }).directory, "event.json");
  const names = ["server_url", "repository", "event_name", "sha", "run_id", "run_number"];
  const variables = Object.fromEntries(names.map((name) => [`GITHUB_${name.toUpperCase()}`, context[name]]));
  return {
    ...variables,
    GITEA_ACTIONS: "true",
    GITHUB_ACTIONS: "true",
    GITHUB_EVENT_PATH,
    GITEA_TOKEN: secrets.GITEA_TOKEN,
  };
}
