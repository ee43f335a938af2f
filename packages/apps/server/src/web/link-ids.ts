import type { Html } from "./layout.js";
import { loadWording } from "./wording.js";
import type { WorkspacePageRequest } from "./workspace-frame.js";

/** Escapes a text of the server, and turns its IDs into words with links. */
export type LinkIds = (text: string) => Html;

/** For a part of a page that shows only the server's own `texts`. */
export async function idLinker(request: WorkspacePageRequest, texts: readonly string[]): Promise<LinkIds> {
  return (await loadWording(request, request.workspace.organization, texts)).reason;
}
