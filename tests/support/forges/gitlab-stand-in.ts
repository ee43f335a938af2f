import type { ForgeSettings } from "@landform/forge";
import { RepositoryModel, type StoredComment, type StoredPull, time } from "./repository-model.js";
import { type Answer, type Call, found, matchRoute, pageOf, Refusal, serve } from "./stand-in.js";

const repository = "company/platform/infra";
const project = "/projects/{id}";

const accounts = {
  owner: { id: 1, username: "owner", level: 50 },
  bot: { id: 2, username: "project_1_bot_5f1c", level: 30 },
  reader: { id: 3, username: "reader", level: 20 },
};
type Account = (typeof accounts)["owner"];

const paged = ["page", "per_page"];
const ordered = [...paged, "order_by", "sort"];
const hookSettings = [
  "url",
  "token",
  "push_events",
  "tag_push_events",
  "merge_requests_events",
  "enable_ssl_verification",
];

/** The routes that the client may use, each with its parameters from GitLab's API reference. */
const reference: Readonly<Record<string, readonly string[]>> = {
  "GET /user": [],
  "GET /users": ["username"],
  [`GET ${project}`]: [],
  [`GET ${project}/members/all/{user}`]: [],
  [`GET ${project}/merge_requests`]: ["state", ...ordered],
  [`POST ${project}/merge_requests`]: ["source_branch", "target_branch", "title", "description"],
  [`GET ${project}/merge_requests/{iid}`]: [],
  [`PUT ${project}/merge_requests/{iid}`]: ["description", "state_event"],
  [`GET ${project}/merge_requests/{iid}/pipelines`]: paged,
  [`POST ${project}/merge_requests/{iid}/pipelines`]: [],
  [`GET ${project}/merge_requests/{iid}/notes`]: ordered,
  [`POST ${project}/merge_requests/{iid}/notes`]: ["body"],
  [`PUT ${project}/merge_requests/{iid}/notes/{note}`]: ["body"],
  [`DELETE ${project}/merge_requests/{iid}/notes/{note}`]: [],
  [`GET ${project}/repository/archive.tar.gz`]: ["sha"],
  [`GET ${project}/repository/branches/{branch}`]: [],
  [`GET ${project}/repository/tags`]: paged,
  [`GET ${project}/repository/tree`]: ["ref", "recursive", ...paged],
  [`GET ${project}/repository/compare`]: ["from", "to"],
  [`GET ${project}/repository/commits/{sha}`]: ["stats"],
  [`GET ${project}/repository/commits/{sha}/merge_requests`]: paged,
  [`GET ${project}/repository/commits/{sha}/statuses`]: ["all", ...paged],
  [`POST ${project}/statuses/{sha}`]: ["state", "name", "description", "target_url", "ref", "pipeline_id"],
  [`GET ${project}/issues`]: ["state", "author_username", ...ordered],
  [`POST ${project}/issues`]: ["title", "description"],
  [`PUT ${project}/issues/{iid}`]: ["description", "state_event"],
  [`GET ${project}/hooks`]: paged,
  [`POST ${project}/hooks`]: hookSettings,
  [`PUT ${project}/hooks/{hook}`]: hookSettings,
  [`DELETE ${project}/hooks/{hook}`]: [],
};

/** Of those routes, the ones that accept `CI_JOB_TOKEN`. */
const jobRoutes = /^GET .*(merge_requests(\/\{iid\}(\/notes)?)?|commits\/\{sha\}|archive\.tar\.gz)$/;

interface Pipeline {
  readonly id: number;
  readonly sha: string;
  readonly ref: string;
  readonly source: string;
}

/** GitLab below `/gitlab`, with one project in a nested group. */
export async function startGitLabStandIn() {
  const model = new RepositoryModel();
  const pipelines: Pipeline[] = [];
  const service = await serve((call) => {
    const { method, url, headers, json } = call;
    const isJob = headers["job-token"] === "token-of-job";
    const account = isJob ? accounts.owner : accounts[/^Bearer token-of-(\w+)$/.exec(headers.authorization ?? "")?.[1]];
    if (account === undefined) throw new Refusal(401, "401 Unauthorized");
    if (url.pathname === "/gitlab/api/graphql" && !isJob) return [200, { data: { note: noteIn(model, json) } }];
    const path = url.pathname.replace(/^\/gitlab\/api\/v4/, "");
    const { route, parameters } = matchRoute(Object.keys(reference), method, path);
    const given = { ...Object.fromEntries(url.searchParams), ...json };
    const unknown = Object.keys(given).find((name) => !reference[route].includes(name));
    if (unknown !== undefined) throw new Error(`the parameter ${unknown} is not in the reference`);
    if (isJob && !jobRoutes.test(route)) throw new Refusal(401, "401 Unauthorized");
    if ((parameters.id ?? repository) !== repository) throw new Refusal(404, "404 Project Not Found");
    if (account.level < (route.includes("/hooks") ? 40 : route.startsWith(`POST ${project}/statuses`) ? 30 : 20))
      throw new Refusal(403, "403 Forbidden");
    return routesOf(model, pipelines, call, account)[route.replace(project, "").trim()]({ ...parameters, ...given });
  });
  return {
    model,
    service,
    pipelines,
    botName: accounts.bot.username,
    settings: (user: string): ForgeSettings => ({
      kind: "gitlab",
      url: `${service.origin}/gitlab`,
      repository,
      token: `token-of-${user}`,
      isGitLabJobToken: user === "job",
    }),
    /** Start a pipeline for a merge request: on its head, or on a trial merge. */
    startPipeline(number: number, kind: "head" | "merge") {
      const { head } = model.pulls.find((pull) => pull.number === number);
      const sha = kind === "head" ? head : model.addCommit([model.branches.get("main"), head], {}, "Trial merge");
      const ref = `refs/merge-requests/${number}/${kind}`;
      return add(pipelines, { id: model.nextId(), sha, ref, source: "merge_request_event" });
    },
    close: service.close,
  };
}

function noteIn(model: RepositoryModel, { variables }: Call["json"]) {
  const stored = model.comments.find(({ id }) => `gid://gitlab/Note/${id}` === variables.id);
  if (stored === undefined) return null;
  const { body, editor } = stored;
  const lastEditedAt = editor === undefined ? time : "2026-01-03T00:00:00Z";
  return { body, createdAt: time, lastEditedAt, lastEditedBy: editor ? { username: editor } : null };
}

function add<Item>(items: Item[], item: Item): Item {
  items.push(item);
  return item;
}

function routesOf(model: RepositoryModel, pipelines: Pipeline[], { url }: Call, { username }: Account) {
  const web = `${url.origin}/gitlab/${repository}/-`;
  const request = ({ number, author, branch, head, merge, fromFork, isClosed }: StoredPull) => ({
    iid: number,
    web_url: `${web}/merge_requests/${number}`,
    title: `Merge ${fromFork ? `${author}:` : ""}${branch}`,
    author: { username: author },
    state: merge ? "merged" : isClosed ? "closed" : "opened",
    sha: head,
    source_branch: branch,
    target_branch: "main",
    source_project_id: fromFork ? 2 : 1,
    target_project_id: 1,
    merge_commit_sha: merge?.style === "merge" ? merge.commit : null,
    squash_commit_sha: merge?.style === "squash" ? merge.commit : null,
    merged_at: merge ? "2026-01-02T04:04:05.000+01:00" : null,
  });
  const note = ({ id, body, author }: StoredComment) => ({
    id,
    body,
    author: { username: author },
    system: false,
    type: null,
  });
  const issue = ({ number, author, body, open }) => ({
    iid: number,
    web_url: `${web}/issues/${number}`,
    description: body || null,
    author: { username: author },
    state: open ? "opened" : "closed",
  });
  const status = ({ id, context, state, description, author }) => ({
    id,
    name: context,
    status: state,
    description,
    author: { username: author },
  });
  const webhook = ({ id, url }) => ({ id, url });
  const pullAt = (iid: string) => found(model.pulls.find(({ number }) => number === Number(iid)));
  const noteAt = (id: string) => found(model.comments.find((known) => known.id === Number(id)));
  const webhookAt = (id: string) => found(model.webhooks.find((known) => known.id === Number(id)));
  const commitAt = (sha: string) => found(model.commits.get(sha));
  const remove = (items, item): Answer => {
    items.splice(items.indexOf(item), 1);
    return [204];
  };
  const inOrder = (items: unknown[], sort?: string) => pageOf(sort === "asc" ? items : items.toReversed(), url);

  const routes: Record<string, (parameters: Call["json"]) => Answer> = {
    "GET /user": () => [200, { username }],
    "GET /users": ({ username }) => [
      200,
      Object.values(accounts).flatMap((user) => (user.username === username ? [{ id: user.id, username }] : [])),
    ],
    GET: () => [200, { default_branch: "main" }],
    "GET /members/all/{user}": ({ user }) => [
      200,
      { state: "active", access_level: found(Object.values(accounts).find(({ id }) => id === Number(user))).level },
    ],
    "GET /merge_requests": ({ sort }) => inOrder(model.openPulls().map(request), sort),
    "POST /merge_requests": ({ source_branch: branch, description }) => [
      201,
      request(model.addPull(branch, username, description)),
    ],
    "PUT /merge_requests/{iid}": ({ iid, description, state_event: event }) => {
      const stored = pullAt(iid);
      return [200, request(Object.assign(stored, { body: description ?? stored.body, isClosed: event === "close" }))];
    },
    "GET /merge_requests/{iid}": ({ iid }) => [200, request(pullAt(iid))],
    "GET /merge_requests/{iid}/pipelines": ({ iid }) => {
      const { branch } = pullAt(iid);
      const own = pipelines.filter(({ ref }) => ref === branch || ref.startsWith(`refs/merge-requests/${iid}/`));
      return inOrder(own.map((pipeline) => ({ ...pipeline, project_id: 1 })));
    },
    "POST /merge_requests/{iid}/pipelines": ({ iid }) => {
      const [sha, ref] = [pullAt(iid).head, `refs/merge-requests/${iid}/head`];
      return [200, add(pipelines, { id: model.nextId(), sha, ref, source: "merge_request_event" })];
    },

    "GET /merge_requests/{iid}/notes": ({ iid, sort }) => {
      const { number } = pullAt(iid);
      const other = note({ id: 0, pull: number, author: username, body: "added 1 commit" });
      const notes = model.comments.filter(({ pull }) => pull === number).map(note);
      return inOrder([{ ...other, system: true }, { ...other, type: "DiffNote" }, ...notes], sort);
    },
    "POST /merge_requests/{iid}/notes": ({ iid, body }) => {
      const stored = { id: model.nextId(), pull: pullAt(iid).number, author: username, body: body.trimEnd() };
      return [201, note(add(model.comments, stored))];
    },
    "PUT /merge_requests/{iid}/notes/{note}": ({ note: id, body }) => [
      200,
      note(Object.assign(noteAt(id), { body: body.trimEnd(), editor: username })),
    ],
    "DELETE /merge_requests/{iid}/notes/{note}": ({ note: id }) => remove(model.comments, noteAt(id)),

    "GET /repository/archive.tar.gz": ({ sha }) => [200, model.archive(commitAt(sha).id)],
    "GET /repository/branches/{branch}": ({ branch }) => [200, { commit: { id: found(model.branches.get(branch)) } }],
    "GET /repository/tags": () =>
      pageOf(
        [...model.tags].map(([name, id]) => ({ name, commit: { id } })),
        url,
      ),
    "GET /repository/tree": ({ ref }) =>
      pageOf(
        Object.keys(commitAt(ref).files).map((path) => ({ path, type: "blob", id: ref })),
        url,
      ),
    "GET /repository/compare": ({ from, to }) => {
      const diffs = model
        .diff(commitAt(from).id, commitAt(to).id)
        .map(([old_path, new_path]) => ({ old_path, new_path }));
      return [200, { diffs: diffs.slice(0, 1000), compare_timeout: diffs.length > 1000 }];
    },
    "GET /repository/commits/{sha}": ({ sha }) => {
      const { message, parents: parent_ids } = commitAt(sha);
      return [
        200,
        { id: sha, web_url: `${web}/commit/${sha}`, message: `${message}\n`, author_name: "owner", parent_ids },
      ];
    },
    "GET /repository/commits/{sha}/merge_requests": ({ sha }) => inOrder(model.pullsOf(sha).map(request)),
    "GET /repository/commits/{sha}/statuses": ({ sha }) =>
      pageOf(model.statuses.filter(({ commit }) => commit === sha).map(status), url),
    "POST /statuses/{sha}": ({ sha, name: context, state, description, ref, pipeline_id: id }) => {
      const branch = [...model.branches].find(([, head]) => head === sha)?.[0];
      const isFork = model.pullsOf(commitAt(sha).id).some(({ fromFork }) => fromFork);
      const { id: pipeline } =
        pipelines.findLast(
          (known) => known.sha === sha && known.id === (id ?? known.id) && known.ref === (ref ?? known.ref),
        ) ??
        add(pipelines, {
          id: model.nextId(),
          sha,
          ref: found(ref ?? (isFork ? undefined : branch)),
          source: "external",
        });
      const open = model.statuses.find(
        (known) => known.pipeline === pipeline && known.context === context && known.state === "pending",
      );
      if (open && state === "pending") throw new Refusal(400, "Cannot transition status via :enqueue from :pending");
      const stored =
        open ?? add(model.statuses, { id: model.nextId(), commit: sha, pipeline, context, author: username });
      return [201, status(Object.assign(stored, { state, description }))];
    },

    "GET /issues": ({ author_username: name, sort }) =>
      inOrder(model.issues.filter(({ open, author }) => open && author === name).map(issue), sort),
    "POST /issues": ({ description: body }) => [
      201,
      issue(add(model.issues, { number: model.nextId(), author: username, body, open: true })),
    ],
    "PUT /issues/{iid}": ({ iid, description, state_event: event }) => {
      const stored = found(model.issues.find(({ number }) => number === Number(iid)));
      stored.body = description ?? stored.body;
      if (event !== undefined) stored.open = { reopen: true, close: false }[event];
      return [200, issue(stored)];
    },

    "GET /hooks": () => pageOf(model.webhooks.map(webhook), url),
    "POST /hooks": ({ url, token: secret }) => [201, webhook(add(model.webhooks, { id: model.nextId(), url, secret }))],
    "PUT /hooks/{hook}": ({ hook, url, token: secret }) => [
      200,
      webhook(Object.assign(webhookAt(hook), { url, secret })),
    ],
    "DELETE /hooks/{hook}": ({ hook }) => remove(model.webhooks, webhookAt(hook)),
  };
  return routes;
}
