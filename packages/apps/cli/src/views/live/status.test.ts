import { parseAbsResourceInstance } from "@landform/addrs";
import { invariant } from "@landform/diagnostics";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Screen } from "../../terminal.js";
import { downloadStatus } from "./download-status.js";
import { operationStatus } from "./operation-status.js";
import { showStatus } from "./status-area.js";

function addressOf(text: string) {
  const address = parseAbsResourceInstance(text);
  invariant(address !== undefined, text);
  return address;
}

describe("operationStatus", () => {
  it("lists the calls that have run longest, and hides while a local command runs", () => {
    let now = 0;
    const { onEvent, lines } = operationStatus({ kind: "plan", state: undefined }, () => now);
    const [a, b, c] = [addressOf("x.a"), addressOf("x.b"), addressOf("data.x.c")];
    expect(lines()).toEqual([]);
    onEvent({ kind: "refreshStart", address: a });
    onEvent({ kind: "refreshStart", address: b });
    now = 60_000;
    onEvent({ kind: "refreshDone", address: a });
    onEvent({ kind: "readStart", address: c });
    now = 62_000;
    const expected = [
      "",
      "Planning: 1 refreshed, 2 running, 1m2s",
      "   1m2s  Refreshing x.b",
      "     2s  Reading data.x.c",
    ];
    expect(lines()).toEqual(expected);
    onEvent({ kind: "provisionStart", address: a, provisioner: "local-exec" });
    expect(lines()).toEqual([]);
    onEvent({ kind: "provisionFailed", address: a, provisioner: "local-exec" });
    expect(lines()).toEqual(expected);
  });

  it("names the wave that is running", () => {
    const { onEvent, lines } = operationStatus({ kind: "apply", plan: { changes: [] } }, () => 0);
    onEvent({ kind: "waveStart", label: "x.a", number: 2, count: 3, members: ["x.a[1]"] });
    onEvent({ kind: "applyStart", address: addressOf("x.a[1]"), action: "delete" });
    expect(lines()[1]).toBe("Applying: 0 done, wave 2 of 3 of x.a, 1 running, 0s");
  });
});

describe("downloadStatus", () => {
  it("has a bar where the size is known, until the download ends", () => {
    const { onEvent, lines } = downloadStatus("example.com", () => 0);
    const provider = { kind: "provider", provider: { hostname: "example.com", namespace: "acme", type: "a" } } as const;
    const progress = { receivedBytes: 2e6, totalBytes: undefined, isDone: false };
    onEvent({ ...progress, download: provider, totalBytes: 8e6 });
    onEvent({ ...progress, download: { kind: "module", host: "example.com" } });
    const moduleLine = "  module from example.com 2.0 MB, 0s";
    expect(lines()).toEqual(["  acme/a [#####---------------] 2.0 of 8.0 MB, 0s", moduleLine]);
    onEvent({ ...progress, download: provider, isDone: true });
    expect(lines()).toEqual([moduleLine]);
  });
});

describe("showStatus", () => {
  afterEach(() => void vi.useRealTimers());

  it("stays below the output, fits the screen, waits for a prompt's answer and leaves nothing", () => {
    vi.useFakeTimers();
    let shown = "";
    const write = (text: string): void => {
      const [, rows, rest = ""] = /^(?:\r<(\d+)A<J)?(.*)$/s.exec(text.replaceAll("\u001b[", "<")) ?? [];
      if (rows !== undefined) shown = shown.replace(new RegExp(`(.*\\n){${rows}}$`), "");
      shown += rest.replaceAll(/<\?7[lh]/g, "");
    };
    const screen: Screen = { size: { rows: 4, columns: 11 }, promptMs: 0, write };
    const { stop } = showStatus(screen, () => ["status", "a line that is too long", "no room"]);
    vi.advanceTimersByTime(1000);
    screen.overlay?.around("one\n", write);
    expect(shown).toBe("one\nstatus\na line ...\n");
    screen.overlay?.around("Enter a value: ", write);
    vi.advanceTimersByTime(1000);
    expect(shown).toBe("one\nEnter a value: ");
    screen.overlay?.around("\n", write);
    stop();
    expect(shown).toBe("one\nEnter a value: \n");
  });
});
