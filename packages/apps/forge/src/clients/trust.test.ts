import { once } from "node:events";
import { createServer } from "node:http";
import { describe, expect, it, onTestFinished } from "vitest";
import { Connection } from "./connection.js";
import * as gitea from "./gitea-answers.js";
import { mayWrite } from "./gitea-permissions.js";
import { createGitHubClient } from "./github.js";
import * as github from "./github-answers.js";
import { createGitLabClient } from "./gitlab.js";
import * as gitlab from "./gitlab-answers.js";

const options = { env: {}, pause: async () => {} };

async function serve(handle) {
  const server = createServer(handle).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

/** A client whose forge answers each request with `answer(path)`. */
async function clientOf(kind, answer) {
  const url = await serve((request, response) =>
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(answer(request.url))),
  );
  const create = { github: createGitHubClient, gitlab: createGitLabClient }[kind];
  return create({ kind, url, repository: "a/b", token: "made-up" }, options);
}

describe("a pull request is from a fork", () => {
  const pull = { number: 1, state: "open", merged: false, merged_at: null, html_url: "", title: "" };
  const branch = { ref: "a", label: "a", sha: "", repo: { id: 1 }, repo_id: 1 };

  it.each([
    ["GitHub", {}, false],
    ["GitHub", { repo: { id: 2 } }, true],
    ["GitHub", { repo: null }, true],
    ["Gitea", {}, false],
    ["Gitea", { repo_id: 2 }, true],
    ["Gitea", { ref: "refs/pull/1/head" }, true],
  ])("on %s with the head %j: %s", (forge, head, want) => {
    const { decodePull } = { GitHub: github, Gitea: gitea }[forge];
    expect(decodePull({ ...pull, base: branch, head: { ...branch, ...head } }).fromFork).toBe(want);
  });

  it.each([
    [1, false],
    [2, true],
  ])("on GitLab from project %d to 1: %s", (source, want) => {
    const request = {
      iid: 1,
      state: "opened",
      web_url: "",
      title: "",
      sha: "",
      source_branch: "a",
      target_branch: "b",
    };
    expect(gitlab.decodePull({ ...request, source_project_id: source, target_project_id: 1 }).fromFork).toBe(want);
  });
});

describe("only an account that may push counts as a writer", () => {
  it.each([
    ["github", { permission: "write" }, true],
    ["github", { permission: "read" }, false],
    ["gitlab", { access_level: 30, state: "active" }, true],
    ["gitlab", { access_level: 20, state: "active" }, false],
    ["gitlab", { access_level: 30, state: "blocked" }, false],
  ])("on %s with %j: %s", async (kind, member, want) => {
    const client = await clientOf(kind, (path) => (path.includes("/users") ? [{ id: 1 }] : member));
    expect(await client.mayWrite("dana")).toBe(want);
  });

  it.each([
    ["writer", true],
    ["reader", false],
    ["stranger", false],
  ])("on Gitea, the %s: %s", async (account, want) => {
    const answers = {
      assignees: [{ login: "writer" }, { login: "reader" }],
      teams: ["writer", "reader"].map((_, id) => ({
        id,
        permission: "",
        units_map: { "repo.code": ["write", "read"][id] },
      })),
      "/teams/0/members": [{ login: "writer" }],
      "/teams/1/members": [{ login: "reader" }],
    };
    const get = async (path) => answers[path] ?? { permission: "read" };
    expect(await mayWrite({ get, list: get }, account)).toBe(want);
  });
});

describe.each(["github", "gitlab"])("on %s, a comment counts as edited by others", (kind) => {
  it.each([
    { editor: "bot", body: "plan", want: false },
    { editor: "eve", body: "plan", want: true },
    { editor: "bot", body: "changed since it was read", want: true },
  ])("if $editor has saved $body: $want", async ({ editor, body, want }) => {
    const edit = { body, createdAt: "1", lastEditedAt: "2" };
    const node = { ...edit, author: { resourcePath: "/bot" }, editor: { resourcePath: `/${editor}` } };
    const note = { ...edit, lastEditedBy: { username: editor } };
    const client = await clientOf(kind, () => ({ node_id: "1", data: { node, note } }));
    expect(await client.editedByOthers(1, { id: 1, author: "bot", body: "plan" })).toBe(want);
  });
});

describe("the token", () => {
  const send = (apiUrl, request = {}) => {
    const settings = { apiUrl, token: "made-up", authentication: { "job-token": "made-up" }, rightsAdvice: "" };
    return new Connection(settings, options).send({ method: "GET", url: apiUrl, ...request });
  };

  it.each([
    { isDownload: true, want: [undefined] },
    { isDownload: false, want: [] },
  ])("does not follow a redirect to another origin (download: $isDownload)", async ({ isDownload, want }) => {
    const received = [];
    const location = await serve((request, response) => {
      received.push(request.headers["job-token"]);
      response.end();
    });
    const forge = await serve((_, response) => response.writeHead(302, { location }).end());
    await send(forge, { isDownload }).catch(() => {});
    expect(received).toEqual(want);
  });

  it("is masked where the forge repeats it", async () => {
    const forge = await serve((request, response) =>
      response.writeHead(400).end(JSON.stringify({ message: `bad ${request.headers["job-token"]}` })),
    );
    await expect(send(forge)).rejects.toThrow("(bad ***)");
  });
});
