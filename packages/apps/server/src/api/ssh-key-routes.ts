import { z } from "zod";
import { RequestError } from "../errors.js";
import { inWorkspace, organizationMember, wholeOrganization } from "../http/finders.js";
import { type AuthenticatedRequest, param, type Route, route } from "../http/route.js";
import { createSshKey, deleteSshKey, findSshKey, listSshKeys, type SshKey, updateSshKey } from "../store/ssh-keys.js";
import { updateWorkspace } from "../store/workspaces.js";
import { displayName, readResource } from "./read-document.js";
import type { Resource } from "./resource.js";
import { send, sendList, sendNothing } from "./send.js";
import { workspaceResource } from "./workspace-resources.js";

const value = z
  .string()
  .min(1)
  .max(20_000)
  .superRefine((text, context) => {
    const message = keyProblem(text);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  });

function keyProblem(text: string): string | undefined {
  if (/^\s*(ssh|ecdsa)-\S+ AAAA/.test(text)) return "This is a public key. Give the private one";
  const [, kind, body = ""] = /-----BEGIN ([A-Z ]*)PRIVATE KEY-----(.*)/s.exec(text) ?? [];
  if (kind === undefined)
    return 'This is no private key. Give the whole file, with its line "-----BEGIN ... PRIVATE KEY-----"';
  // OpenSSH's format begins with its name, and then that of the cipher.
  const isEncrypted =
    kind === "OPENSSH "
      ? Buffer.from(body, "base64").toString("latin1", 19, 23) !== "none"
      : /^ENCRYPTED |Proc-Type: 4,ENCRYPTED/.test(kind + body);
  return isEncrypted ? 'This key has a passphrase. Remove that from a copy with "ssh-keygen -p -f FILE"' : undefined;
}

async function ofKey(request: AuthenticatedRequest) {
  const key = await findSshKey(request.database, param(request, "key"));
  return key && { key, organization: key.organization, label: key.name };
}

/** Every member may see a key's name: whoever administers a workspace needs its ID. */
async function withKey(request: AuthenticatedRequest) {
  const found = await ofKey(request);
  return found && { ...found, admitsMembers: true };
}

export const sshKeyRoutes: readonly Route[] = [
  route("GET /organizations/:organization/ssh-keys", "read", organizationMember, async (request) =>
    sendList(request, await listSshKeys(request.database, request.organization), keyResource),
  ),
  route("POST /organizations/:organization/ssh-keys", "manage-vcs", wholeOrganization, async (request) => {
    const given = await readResource(request, { attributes: { name: displayName, value }, relationships: {} });
    return send(
      request,
      keyResource(await createSshKey(request.database, request.organization, given.name, given.value)),
      201,
    );
  }),
  route("GET /ssh-keys/:key", "read", withKey, (request) => send(request, keyResource(request.key))),
  route("PATCH /ssh-keys/:key", "manage-vcs", ofKey, async (request) => {
    const attributes = { name: displayName.optional(), value: value.optional() };
    const given = await readResource(request, { attributes, relationships: {} });
    return send(request, keyResource(await updateSshKey(request.database, request.key.id, given.name, given.value)));
  }),
  route("DELETE /ssh-keys/:key", "manage-vcs", ofKey, (request) =>
    deleteSshKey(request.database, request.key.id).then(() => sendNothing(request)),
  ),
  route("PATCH /workspaces/:workspace/relationships/ssh-key", "admin", inWorkspace, async (request) => {
    const { database, workspace } = request;
    const { id } = await readResource(request, {
      attributes: { id: z.string().max(100).nullish() },
      relationships: {},
    });
    if (id && (await findSshKey(database, id))?.organization !== workspace.organization)
      throw new RequestError(422, `${workspace.organization} has no SSH key with the ID ${id}.`);
    return send(
      request,
      workspaceResource(request, await updateWorkspace(database, workspace, { sshKeyId: id || null })),
    );
  }),
];

function keyResource({ id, name }: SshKey): Resource {
  return { type: "ssh-keys", id, attributes: { name } };
}
