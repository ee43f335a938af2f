import { z } from "zod";
import { RequestError } from "../errors.js";
import { type InWorkspace, inStateVersion, inWorkspace } from "../http/finders.js";
import { pageRequest, readBody, validated } from "../http/input.js";
import { type AuthenticatedRequest, existing, notFound, param, type Route, route } from "../http/route.js";
import { newId } from "../ids.js";
import { limits } from "../limits.js";
import { ignoreDamage } from "../runs/secrets/ignore-damage.js";
import { rememberSecrets } from "../runs/secrets/remember-secrets.js";
import { checkClientWrite, keepUnresolved, replaceState, restoreState } from "../runs/states.js";
import { may } from "../security/access.js";
import {
  findStateVersion,
  listStateVersions,
  readState,
  type StateVersion,
  saveStateVersion,
  sealState,
} from "../store/state-versions.js";
import { findWorkspaceByName } from "../store/workspaces.js";
import { linkedId, readResource } from "./read-document.js";
import { send, sendList, sendPage } from "./send.js";
import { outputResources, versionResource } from "./state-resources.js";

/** Clients also send the state and its outputs as JSON documents. This server reads the outputs from the state itself. */
const newVersion = {
  attributes: {
    serial: z.number().int().nonnegative(),
    md5: z.string(),
    lineage: z.string().default(""),
    force: z.boolean().default(false),
    "only-moves": z.boolean().default(false),
    state: z.string().optional(),
    "json-state": z.string().optional(),
    "json-state-outputs": z.string().optional(),
  },
  relationships: { run: linkedId.optional() },
};

const filters = "filter[organization][name]&filter[workspace][name]&filter[status]";

export const stateRoutes: readonly Route[] = [
  route(`GET /state-versions?${filters}`, "read-state-history", byFilter, async (request) => {
    validated(z.object({ "filter[status]": z.literal("finalized").optional() }), request.http.req.query());
    const page = await listStateVersions(request.database, request.workspace.id, pageRequest(request));
    return sendPage(request, page, (items) => items.map((each) => versionResource(request, each)));
  }),
  route("GET /state-versions/:version", "read-state-history", inStateVersion, (request) =>
    send(request, versionResource(request, request.version)),
  ),
  route("GET /state-versions/:version/outputs", "read-outputs", inStateVersion, async (request) =>
    sendList(request, await outputResources(request, request.version.id, { hidesSecrets: false }), (each) => each),
  ),
  route("GET /workspaces/:workspace/current-state-version", "read-state", inWorkspace, async (request) => {
    allowSnapshots(request);
    const version = await findStateVersion(request.database, request.workspace.stateVersionId);
    if (version === undefined) throw notFound();
    return send(request, versionResource(request, version));
  }),
  route("POST /workspaces/:workspace/state-versions", "write-state", inWorkspace, (request) => {
    allowSnapshots(request);
    return create(request);
  }),
  route("PATCH /workspaces/:workspace/state-versions", "write-state", inWorkspace, async (request) => {
    const given = await readResource(request, {
      attributes: {},
      relationships: { "rollback-state-version": linkedId, "state-version": linkedId.optional() },
    });
    const earlier = await findStateVersion(request.database, given["rollback-state-version"] ?? null);
    if (earlier?.workspaceId !== request.workspace.id)
      throw new RequestError(422, "The workspace has no such state version.");
    const restored = await restoreState(request.database, request.token, earlier, given["state-version"]);
    return send(request, versionResource(request, restored), 201);
  }),
  route("GET /workspaces/:workspace/current-state-version-outputs", "read-outputs", inWorkspace, async (request) => {
    const { http, token, workspace } = request;
    const canDecrypt = /OpenTofu/.test(http.req.header("User-Agent") ?? "") && may(token, "read-state", { workspace });
    const outputs = await outputResources(request, workspace.stateVersionId, { hidesSecrets: true, canDecrypt });
    return sendList(request, outputs, (each) => each);
  }),
  route("GET /state-version-outputs/:output", "read-outputs", byOutput, async (request) => {
    const all = await outputResources(request, request.version.id, { hidesSecrets: false });
    return send(request, existing(all.find(({ id }) => id === param(request, "output"))));
  }),
];

export const signedStateRoutes: readonly Route[] = [
  route("GET /signed/states/:version/:ticket", "read-state", inStateVersion, (request) =>
    sendState(request, request.version),
  ),
  route("PUT /signed/state-uploads/:version/:ticket", "write-state", inStateVersion, async (request) => {
    await storeVersion(request, request.version, await readBody(request, limits.stateBytes));
    return request.http.body(null, 200);
  }),
  // Clients fail unless they can upload the JSON document too.
  route("PUT /signed/json-uploads/:version/:ticket", "write-state", inStateVersion, async (request) => {
    await readBody(request, 2 * limits.stateBytes);
    return request.http.body(null, 200);
  }),
];

/** Without this header, a local apply uploads only its final state, and one that is killed cannot be recovered elsewhere. */
function allowSnapshots({ http }: AuthenticatedRequest): void {
  http.header("X-Terraform-Snapshot-Interval", "1");
}

export async function sendState({ http, database }: AuthenticatedRequest, { id }: StateVersion): Promise<Response> {
  const content = await readState(database, id);
  if (content === undefined) throw notFound();
  return http.body(new Uint8Array(content), 200, { "Content-Type": "application/json" });
}

async function byFilter({ http: { req }, database }: AuthenticatedRequest): Promise<InWorkspace | undefined> {
  const [organization = "", name = ""] = [
    req.query("filter[organization][name]"),
    req.query("filter[workspace][name]"),
  ];
  const workspace = await findWorkspaceByName(database, organization, name);
  return workspace && { workspace };
}

function byOutput(request: AuthenticatedRequest): ReturnType<typeof inStateVersion> {
  return inStateVersion(request, `sv-${param(request, "output").split("-")[1]}`);
}

/** Without the state in the request, the version waits for an upload. */
async function create(request: AuthenticatedRequest & InWorkspace): Promise<Response> {
  const { database, token, workspace } = request;
  const given = await readResource(request, newVersion, limits.stateBytes);
  const { serial, md5, lineage, force, state, run, "only-moves": onlyMoves } = given;
  if (run !== undefined)
    request.trail.warnings.push({
      attribute: "run",
      outcome: "not stored",
      reason: "only a state that a run has written belongs to it",
    });
  const announced = { id: newId("sv"), workspaceId: workspace.id, serial, md5, lineage, isForced: force, onlyMoves };
  const version =
    state === undefined
      ? await database.transaction(async (transaction) => {
          await checkClientWrite(transaction, token, announced);
          return saveStateVersion(transaction, { ...announced, createdBy: token.name });
        })
      : await storeVersion(request, announced, Buffer.from(state, "base64"));
  return send(request, versionResource(request, version), 201);
}

async function storeVersion(
  { database, token, http }: AuthenticatedRequest,
  {
    id,
    workspaceId,
    md5,
    isForced,
    onlyMoves,
  }: Pick<StateVersion, "id" | "workspaceId" | "md5" | "isForced" | "onlyMoves">,
  content: Buffer,
): Promise<StateVersion> {
  const state = await sealState(database.keys, id, content);
  if (state.md5 !== md5.toLowerCase())
    throw new RequestError(422, "The state does not have the MD5 sum that was announced.");
  const version = await database.transaction(async (transaction) => {
    const workspace = await checkClientWrite(transaction, token, { ...state, workspaceId, isForced });
    // A repeated upload must not make an old version the current one again.
    const stored = await findStateVersion(transaction, id);
    if (stored?.size) return stored;
    // landform drops the list only on purpose, as in `state recover -discard`.
    const knowsJournals = http.req.header("User-Agent")?.startsWith("landform/") === true;
    const kept = knowsJournals ? content : await keepUnresolved(transaction, workspace, content);
    const next = kept === content ? state : { ...(await sealState(database.keys, id, kept)), md5: state.md5 };
    return replaceState(transaction, workspace, next, { createdBy: token.name, isForced, onlyMoves });
  });
  await rememberSecrets(database, { workspaceId }).catch(ignoreDamage);
  return version;
}
