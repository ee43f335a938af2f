import type { ForgeSettings } from "@landform/forge";
import { loadGitHubDescriptions } from "./github-description.js";
import { RepositoryModel, type StoredComment, type StoredPull, time } from "./repository-model.js";
import { type Answer, type Call, found, matchRoute, pageOf, Refusal, serve } from "./stand-in.js";

const accounts = {
  owner: { login: "owner", permission: "admin" },
  bot: { login: "github-actions[bot]", permission: "write" },
  reader: { login: "reader", permission: "read" },
};
type Account = (typeof accounts)["owner"];

let descriptions: ReturnType<typeof loadGitHubDescriptions> | undefined;

const prefix = "/repos/{owner}/{repo}";

/** GitHub Enterprise Server with the repository `team/infra`. Every request and answer must fit GitHub's descriptions. */
export async function startGitHubStandIn() {
  descriptions ??= loadGitHubDescriptions();
  const model = new RepositoryModel();
  const downloads = await serve(({ url }) => [200, model.archive(url.pathname.slice(1))]);
  const service = await serve(async (call) => {
    const account = accounts[/^Bearer token-of-(\w+)$/.exec(call.headers.authorization ?? "")?.[1]];
    if (account === undefined) throw new Refusal(401, "Bad credentials");
    if (call.url.pathname === "/api/graphql")
      return [200, await descriptions.query(call.json, graphOf(model, account))];
    const routes = routesOf(model, call, account, downloads.origin);
    const full = Object.keys(routes).map((route) => route.replace(/ \/?$| (?=\/)/, ` ${prefix}`));
    const { route, parameters } = matchRoute(full, call.method, call.url.pathname.replace(/^\/api\/v3/, ""));
    descriptions.checkRequest(route, call);
    if (`${parameters.owner}/${parameters.repo}` !== "team/infra") throw new Refusal(404, "Not Found");
    const needed = route.includes("/hooks") ? ["admin"] : call.method === "GET" ? undefined : ["admin", "write"];
    if (needed?.includes(account.permission) === false) throw new Refusal(403, "Resource not accessible");
    const [status, partial, headers] = Object.values(routes)[full.indexOf(route)](parameters);
    return [status, descriptions.completeAnswer(route, status, partial), headers];
  });
  return {
    model,
    service,
    downloads,
    botName: accounts.bot.login,
    settings: (user: string): ForgeSettings => ({
      kind: "github",
      url: service.origin,
      repository: "team/infra",
      token: `token-of-${user}`,
    }),
    close() {
      service.close();
      downloads.close();
    },
  };
}

function graphOf(model: RepositoryModel, { login }: Account) {
  const actor = (name?: string | null) =>
    name?.endsWith("[bot]")
      ? { __typename: "Bot", login: name.slice(0, -5), resourcePath: `/apps/${name.slice(0, -5)}` }
      : name && { __typename: "User", login: name, resourcePath: `/${name}` };
  return {
    viewer: { login },
    node({ id }) {
      const { body, author, editor } = model.comments.find((comment) => `IC_${comment.id}` === id);
      const lastEditedAt = editor === undefined ? null : time;
      return { __typename: "IssueComment", body, author: actor(author), editor: actor(editor), lastEditedAt };
    },
  };
}

function routesOf(model: RepositoryModel, { url, json }: Call, { login }: Account, downloadOrigin: string) {
  const web = `${url.origin}/team/infra`;
  const pull = ({ number, author, branch, head, merge, fromFork, isClosed }: StoredPull) => ({
    number,
    html_url: `${web}/pull/${number}`,
    title: `Merge ${fromFork ? `${author}:` : ""}${branch}`,
    user: { login: author },
    state: merge || isClosed ? "closed" : "open",
    merged_at: merge ? time : null,
    merge_commit_sha: merge?.commit ?? "7".repeat(40),
    head: { ref: branch, sha: head, repo: { id: fromFork ? 2 : 1 } },
    base: { ref: "main", sha: model.branches.get("main"), repo: { id: 1 } },
  });
  const comment = ({ id, pull, body, author }: StoredComment) => ({
    id,
    node_id: `IC_${id}`,
    html_url: `${web}/pull/${pull}#issuecomment-${id}`,
    body,
    user: { login: author },
  });
  const issue = ({ number, author, body, open }) => ({
    number,
    html_url: `${web}/issues/${number}`,
    body: body || null,
    user: { login: author },
    state: open ? "open" : "closed",
  });
  const status = ({ context, state, description, author }) => ({
    context,
    state,
    description,
    creator: { login: author },
  });
  const webhook = ({ id, url }) => ({ id, config: { url, secret: "********" } });
  const pullAt = (number: string) => found(model.pulls.find((known) => known.number === Number(number)));
  const commentAt = (id: string) => found(model.comments.find((known) => known.id === Number(id)));
  const webhookAt = (id: string) => found(model.webhooks.find((known) => known.id === Number(id)));
  const commitAt = (id: string) => found(model.commits.get(id));
  const add = (items, item) => items[items.push(item) - 1];
  const remove = (items, item): Answer => {
    items.splice(items.indexOf(item), 1);
    return [204];
  };

  const routes: Record<string, (parameters: Record<string, string>) => Answer> = {
    "GET /": () => [200, { default_branch: "main" }],
    "GET /collaborators/{username}/permission": ({ username }) => [
      200,
      { permission: found(Object.values(accounts).find((account) => account.login === username)).permission },
    ],
    "GET /pulls": () => pageOf(model.openPulls().map(pull), url),
    "POST /pulls": () => [201, pull(model.addPull(json.head, login, json.body))],
    "PATCH /pulls/{pull_number}": ({ pull_number }) => {
      const stored = pullAt(pull_number);
      return [200, pull(Object.assign(stored, { body: json.body ?? stored.body, isClosed: json.state === "closed" }))];
    },
    "GET /pulls/{pull_number}": ({ pull_number }) => [200, pull(pullAt(pull_number))],
    "GET /commits/{commit_sha}/pulls": ({ commit_sha }) => pageOf(model.pullsOf(commit_sha).map(pull), url),
    "GET /compare/{basehead}": ({ basehead }) => {
      const [from, to] = basehead.split("...").map((id) => commitAt(id).id);
      const files = model
        .diff(from, to)
        .map(([old, filename]) => ({ filename, previous_filename: old === filename ? undefined : old }));
      return [200, { files: files.slice(0, 300) }];
    },
    "GET /branches/{branch}": ({ branch }) => [200, { commit: { sha: found(model.branches.get(branch)) } }],
    "GET /git/matching-refs/{ref}": ({ ref }) => [
      200,
      [...model.branches]
        .filter(([name]) => `heads/${name}`.startsWith(ref))
        .map(([name, sha]) => ({ ref: `refs/heads/${name}`, object: { sha } })),
    ],
    "GET /git/commits/{commit_sha}": ({ commit_sha: sha }) => {
      const { message, parents } = commitAt(sha);
      const html_url = `${web}/commit/${sha}`;
      return [200, { sha, html_url, message, author: { name: "owner" }, parents: parents.map((sha) => ({ sha })) }];
    },
    "GET /git/trees/{tree_sha}": ({ tree_sha: sha }) => {
      const tree = Object.keys(commitAt(sha).files).map((path) => ({ path, mode: "100644", type: "blob", sha }));
      return [200, { sha, truncated: false, tree }];
    },
    "GET /tags": () =>
      pageOf(
        [...model.tags].map(([name, sha]) => ({ name, commit: { sha } })),
        url,
      ),
    "GET /tarball/{ref}": ({ ref }) => [302, undefined, { location: `${downloadOrigin}/${commitAt(ref).id}?token=1` }],

    "GET /issues/{issue_number}/comments": ({ issue_number }) => {
      const { number } = pullAt(issue_number);
      return pageOf(model.comments.filter(({ pull }) => pull === number).map(comment), url);
    },
    "POST /issues/{issue_number}/comments": ({ issue_number }) => {
      if (json.body.length > 65_536) throw new Refusal(422, "Body is too long");
      const stored = { id: model.nextId(), pull: pullAt(issue_number).number, author: login, body: json.body };
      return [201, comment(add(model.comments, stored))];
    },
    "GET /issues/comments/{comment_id}": ({ comment_id }) => [200, comment(commentAt(comment_id))],
    "PATCH /issues/comments/{comment_id}": ({ comment_id }) => {
      const stored = commentAt(comment_id);
      if (stored.body !== json.body) Object.assign(stored, { body: json.body, editor: login });
      return [200, comment(stored)];
    },
    "DELETE /issues/comments/{comment_id}": ({ comment_id }) => remove(model.comments, commentAt(comment_id)),

    "POST /statuses/{sha}": ({ sha }) => {
      if (!/^[\0-\uffff]{0,140}$/u.test(json.description)) throw new Refusal(422, "Validation Failed");
      return [201, status(add(model.statuses, { ...json, id: model.nextId(), commit: sha, author: login }))];
    },
    "GET /commits/{ref}/statuses": ({ ref }) =>
      pageOf(
        model.statuses
          .filter(({ commit }) => commit === ref)
          .map(status)
          .reverse(),
        url,
      ),

    "GET /issues": () => {
      const pulls = model.pulls
        .filter(({ merge }) => !merge)
        .map(({ number, author }) => ({ ...issue({ number, author, body: "", open: true }), pull_request: {} }));
      return pageOf([...pulls, ...model.issues.filter(({ open }) => open).map(issue)], url);
    },
    "POST /issues": () => [
      201,
      issue(add(model.issues, { number: model.nextId(), author: login, body: json.body, open: true })),
    ],
    "PATCH /issues/{issue_number}": ({ issue_number }) => {
      const stored = found(model.issues.find(({ number }) => number === Number(issue_number)));
      stored.body = json.body ?? stored.body;
      if (json.state !== undefined) stored.open = json.state === "open";
      return [200, issue(stored)];
    },

    "GET /hooks": () => pageOf(model.webhooks.map(webhook), url),
    "POST /hooks": () => {
      if (model.webhooks.some((known) => known.url === json.config.url)) throw new Refusal(422, "Hook already exists");
      return [201, webhook(add(model.webhooks, { ...json.config, id: model.nextId() }))];
    },
    "PATCH /hooks/{hook_id}": ({ hook_id }) => [200, webhook(Object.assign(webhookAt(hook_id), json.config))],
    "DELETE /hooks/{hook_id}": ({ hook_id }) => remove(model.webhooks, webhookAt(hook_id)),
  };
  return routes;
}
