import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable, Writable } from "node:stream";
import { pathToFileURL } from "node:url";
import { removeDirectory } from "../support/remove-directory.js";

export type Browser = Awaited<ReturnType<typeof startBrowser>>;

/** A headless Chromium with one tab, driven through the DevTools protocol on a pipe. */
export async function startBrowser(program: string) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-page-"));
  const flags = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking"];
  const child = spawn(program, [...flags, "--remote-debugging-pipe", `--user-data-dir=${directory}/profile`], {
    stdio: ["ignore", "ignore", "pipe", "pipe", "pipe"],
    env: { ...process.env, TMPDIR: directory },
    detached: true,
  });
  // Every process of the browser inherits standard error, so it closes when the last one has ended.
  const closed = once(child, "close");
  child.stderr.resume();
  const { pid, stdio } = child;
  if (pid === undefined) throw new Error(`${program} did not start`);
  const [, , , input, output] = stdio;
  if (!(input instanceof Writable) || !(output instanceof Readable)) throw new Error("the browser has no pipes");
  const waiting = new Map<number | string, (message: string) => void>();
  const requests: string[] = [];
  const errors: string[] = [];
  let unread = "";
  output.setEncoding("utf8").on("data", (chunk: string) => {
    const messages = (unread + chunk).split("\0");
    unread = messages.pop() ?? "";
    for (const text of messages) {
      const { id, method, params } = JSON.parse(text);
      if (method === "Network.requestWillBeSent") requests.push(params.request.url);
      if (method === "Runtime.exceptionThrown" || method === "Log.entryAdded") errors.push(text);
      waiting.get(id ?? method)?.(text);
    }
  });
  const next = (key: number | string) => new Promise<string>((resolve) => waiting.set(key, resolve));
  let lastId = 0;
  let sessionId: string | undefined;
  const send = async (method: string, params: object = {}) => {
    const id = ++lastId;
    input.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    const { result, error } = JSON.parse(await next(id));
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  };
  const { targetId } = await send("Target.createTarget", { url: "about:blank", width: 1280, height: 800 });
  sessionId = (await send("Target.attachToTarget", { targetId, flatten: true })).sessionId;
  await Promise.all(["Page", "Network", "Runtime", "Log"].map((domain) => send(`${domain}.enable`)));
  const evaluate = async (expression: string): Promise<unknown> =>
    (await send("Runtime.evaluate", { expression, returnByValue: true, awaitPromise: true })).result.value;
  return {
    /** Since the last `open`, which itself makes one request. */
    requests,
    errors,
    send,
    evaluate,
    async open(html: string, hash = ""): Promise<void> {
      const file = path.join(directory, `${lastId}.html`);
      writeFileSync(file, html);
      requests.length = 0;
      errors.length = 0;
      await Promise.all([next("Page.loadEventFired"), send("Page.navigate", { url: pathToFileURL(file).href + hash })]);
    },
    async visit(url: string): Promise<void> {
      await Promise.all([next("Page.loadEventFired"), send("Page.navigate", { url })]);
    },
    /** Click an element that leads to another page. */
    async follow(selector: string): Promise<void> {
      await Promise.all([
        next("Page.loadEventFired"),
        evaluate(`document.querySelector(${JSON.stringify(selector)}).click()`),
      ]);
    },
    /** Each key is a character or a name such as `ArrowDown`. */
    async press(...keys: readonly string[]): Promise<void> {
      for (const key of keys) {
        await send("Input.dispatchKeyEvent", { type: "keyDown", key, ...(key.length === 1 && { text: key }) });
        await send("Input.dispatchKeyEvent", { type: "keyUp", key });
      }
    },
    texts: (selector: string) =>
      evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map((node) => node.textContent)`),
    async close(): Promise<void> {
      // The program may be a script that starts the browser, so the signal goes to the whole group.
      process.kill(-pid, "SIGKILL");
      await closed;
      removeDirectory(directory);
    },
  };
}
