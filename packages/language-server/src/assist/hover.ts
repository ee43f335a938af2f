import type { Feature } from "../feature.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { hoverText } from "./describe.js";
import { type Member, resolved } from "./member.js";
import { candidatesAt } from "./names/candidates.js";
import { siteAt } from "./site.js";
import { repaired } from "./typing/repaired.js";

/** Describes the word under the pointer, as the completion list at that place would. */
export const hover: Feature = {
  async hover(original, byte, workspace) {
    if (original.file.body.kind !== "native") return undefined;
    const document = repaired(original);
    const member = await memberAt(document, document.byteAt(original.positionAt(byte)), workspace);
    const text = member && hoverText(await resolved(member));
    // A name alone says nothing new.
    return text?.endsWith("**") ? undefined : text;
  },
};

async function memberAt(document: Document, byte: number, workspace: Workspace): Promise<Member | undefined> {
  const site = await siteAt(document, byte, workspace);
  if (site === undefined || site.cursor.word === "") return undefined;
  const { word, next } = site.cursor;
  const isCall = next?.kind === "openParen";
  const wanted = word.replace(/^core::/, "");
  const member = (await candidatesAt(site)).findLast(
    ({ name, kind }) => name === wanted && isCall === (kind === "function"),
  );
  if (member?.kind !== "namespace") return member;
  return next?.kind === "dot" ? memberAt(document, next.range.end.byte, workspace) : undefined;
}
