import type { Environment } from "@landform/system";
import { createConnection } from "vscode-languageserver";
import { createProtocolConnection } from "vscode-languageserver/node";
import { features } from "./features.js";
import { sharedRequests } from "./shared-requests.js";
import { EditorWorkspace } from "./workspace/editor-workspace.js";
import { followEditor, workspaceCapabilities } from "./workspace/follow-editor.js";

export interface ServeOptions {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
  readonly env: Environment;
}

/** Answer an editor's requests until it says to exit, or closes `input`. Resolves to the exit code. */
export async function serveLanguage({ input, output, env }: ServeOptions): Promise<number> {
  const end = new AbortController();
  const workspace = new EditorWorkspace(env, end.signal);
  const all = [...features, sharedRequests(features)];
  const code = await new Promise<number>((exit) => {
    // The library's own would end the process. The setter leaves the one handler of `shutdown` to a feature.
    const watchDog = {
      get shutdownReceived() {
        return end.signal.aborted;
      },
      set shutdownReceived(_: boolean) {
        end.abort();
      },
      initialize() {},
      exit,
    };
    const connection = createConnection((logger) => createProtocolConnection(input, output, logger), watchDog);
    input.on("close", () => exit(watchDog.shutdownReceived ? 0 : 1));
    connection.onInitialize((start) => {
      followEditor(connection, workspace, start);
      const capabilities = Object.assign({}, workspaceCapabilities, ...all.map((feature) => feature.capabilities));
      return { capabilities, serverInfo: { name: "landform" } };
    });
    for (const feature of all) feature.register?.(connection, workspace);
    connection.listen();
  });
  end.abort();
  return code;
}
