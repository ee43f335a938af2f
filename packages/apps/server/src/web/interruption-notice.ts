import { html } from "hono/html";
import { type PendingRecovery, repeatRiskAt } from "landform/internal";
import type { InWorkspace } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { findInterruption } from "../runs/interrupted-apply.js";
import { may } from "../security/access.js";
import { addressList } from "./address-list.js";
import { apiForm, fixedLink } from "./api-forms.js";
import { type Html, notice } from "./layout.js";

const unreadable = html`Its journal, the log of its changes, is encrypted or damaged, so the server cannot read it. Start a run, which recovers or lists its objects.`;

/** What an interrupted apply has left in the workspace, with the button that ends it. */
export async function interruptionNotice(request: AuthenticatedRequest & InWorkspace): Promise<Html | false> {
  const { database, workspace, token } = request;
  const found = may(token, "read", { workspace }) ? await findInterruption(database, workspace) : undefined;
  if (found === undefined) return false;
  const { id, lockHolder, stateVersionId } = workspace;
  const question =
    "Forget these objects? If one of them exists and is not in the state, the next apply creates it again.";
  const seen = stateVersionId === null ? undefined : fixedLink(stateVersionId, "state-version");
  const button =
    lockHolder === null &&
    may(token, "write-state", { workspace }) &&
    apiForm(request, `POST /workspaces/${id}/actions/dismiss-interruption`, { button: "Dismiss", question }, seen);
  const text = found === "unreadable" ? unreadable : await describe(request, found);
  return notice("attention", html`<b>An apply was interrupted.</b> ${text}`, button);
}

async function describe(request: AuthenticatedRequest & InWorkspace, pending: PendingRecovery): Promise<Html> {
  const { recoverable, objects, unknown } = pending;
  const [created, doubtful] = [objects.map(({ address }) => address), unknown.map(({ address }) => address)];
  const sentence = async (start: string, addresses: readonly string[]): Promise<Html | false> =>
    addresses.length > 0 && html`${start} ${await addressList(request, addresses)}.`;
  return html`${await sentence("The next run records its changes to", recoverable)}
    ${await sentence("It created objects that the state lacks:", created)}
    ${await sentence("It may have created", doubtful)}
    ${created.length + doubtful.length > 0 && interruptionAdvice(pending, request.workspace.lockHolder !== null)}`;
}

/** What to do about the objects of an interrupted apply. */
export function interruptionAdvice(
  { objects, unknown }: Pick<PendingRecovery, "objects" | "unknown">,
  isLocked = false,
): string {
  const steps = [
    objects.some(({ conflict }) => conflict === undefined) &&
      'If the created objects still belong here, add them with "landform state recover -adopt".',
    (objects.some(({ canExistTwice }) => canExistTwice) ||
      unknown.some(({ address }) => repeatRiskAt(address) === "duplicate")) &&
      "Import the objects that exist in your cloud, or delete them.",
  ].filter(Boolean);
  const first = isLocked ? ["First discard or cancel the run that holds the lock."] : [];
  if (steps.length > 0 || objects.length > 0)
    return [
      ...first,
      ...steps,
      "Once you have checked the remaining objects, dismiss this notice. Until then, every apply needs approval.",
    ].join(" ");
  // The page has no configuration, so it cannot tell whether a block has a provisioner.
  return "Such objects cannot exist twice, so the next apply creates them again. It waits for a person only if one has a provisioner or an action.";
}
