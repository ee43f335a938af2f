import { existsSync, lstatSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createShortLink, shortLinkOf } from "./short-path.js";
import { withJobDirectory } from "./work-directory.js";

function longPath(): string {
  const parent = realpathSync(mkdtempSync(path.join(tmpdir(), "as-long-as-the-temporary-directory-of-macos-")));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  return path.join(parent, "run-0123456789abcdef");
}

describe.skipIf(process.platform === "win32")("a job's short path (needs Linux or macOS)", () => {
  it("is the same for the plan and the apply, and ends with the job", async () => {
    const directory = longPath();
    const job = () =>
      withJobDirectory(directory, undefined, async () => {
        const link = await createShortLink(directory);
        return [link, realpathSync(link)];
      });
    const [link, target] = await job();
    expect([link.length, target]).toEqual([30, directory]);
    expect(lstatSync(link, { throwIfNoEntry: false })).toBeUndefined();
    expect(await job()).toEqual([link, target]);
  });

  it("is never a directory that was there before", async () => {
    const directory = longPath();
    const taken = shortLinkOf(directory);
    mkdirSync(taken);
    onTestFinished(() => rmSync(taken, { recursive: true }));
    expect(await withJobDirectory(directory, undefined, () => createShortLink(directory))).toBe(directory);
    expect(existsSync(taken)).toBe(true);
  });

  it.each(["/tmp/landform-runs-65534", "/var/lib/landform/runs"])("is not needed below %s", (parent) => {
    expect(shortLinkOf(`${parent}/run-0123456789abcdef`)).toBeUndefined();
  });
});
