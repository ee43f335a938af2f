import { MarkupKind, type ParameterInformation } from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { documentationText } from "./describe.js";
import { functionsAt } from "./names/functions.js";
import { siteAt } from "./site.js";
import { repairedAt } from "./typing/repaired.js";

export const signatures: Feature = {
  capabilities: { signatureHelpProvider: { triggerCharacters: ["(", ","] } },
  register(connection, workspace) {
    connection.onSignatureHelp(async ({ textDocument, position }) => {
      const document = await repairedAt(textDocument.uri, workspace);
      const site = document && (await siteAt(document, document.byteAt(position), workspace));
      const call = site?.cursor.frames.findLast(({ kind }) => kind === "call");
      if (site === undefined || call === undefined) return null;
      const called = (await functionsAt(site)).find(({ name }) => name === call.callee.replace(/^core::/, ""));
      if (called === undefined) return null;
      let end = called.name.length;
      // Offsets, because an editor would find the parameter `list` in the name `tolist`.
      const hasOffsets =
        workspace.client.textDocument?.signatureHelp?.signatureInformation?.parameterInformation?.labelOffsetSupport;
      const parameters = called.parameters.map(({ label, description }): ParameterInformation => {
        const start = called.detail.indexOf(label, end);
        end = start + label.length;
        return { label: hasOffsets ? [start, end] : label, ...(description && { documentation: description }) };
      });
      const documentation = { kind: MarkupKind.Markdown, value: documentationText(called) };
      return {
        signatures: [{ label: called.detail, documentation, parameters }],
        activeSignature: 0,
        activeParameter: Math.max(0, Math.min(call.commas, parameters.length - 1)),
      };
    });
  },
};
