import { mkdirSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { formatJournalRecord } from "@landform/state";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { readFiles, temporaryDirectory, writeFiles } from "../../../../../../tests/support/directories.mjs";
import { recordOf, recordsOf } from "../../../../../../tests/support/journal-notation.js";
import {
  JournalFile,
  journalFileProblem,
  moveJournal,
  readJournalFile,
  removeJournal,
  rewriteJournal,
} from "./journal-file.js";

const name = "journals/default.jsonl";
const start = { kind: "start", lineage: "l", serial: 1, backend: "old" };
const textOf = (records, first = start) => [first, ...recordsOf(records)].map(formatJournalRecord).join("");
const cipher = { lockedKey: "locked", seal: (_line, index) => `secret ${index}` };
const sealed = `${textOf("")}{"kind":"key","key":"locked"}\n{"kind":"sealed","line":"secret 1"}\n`;

let [folder, file] = ["", ""];
beforeEach((test) => {
  folder = temporaryDirectory({}, test.onTestFinished);
  file = path.join(folder, name);
});

/** A journal that has been given `records`. */
function journalWith(records, encryption?) {
  const problems = [];
  const journal = new JournalFile(file, [start], encryption, (problem) => problems.push(problem));
  onTestFinished(() => journal.close());
  const add = (more) => {
    for (const record of recordsOf(more)) journal[record.kind === "saving" ? "saving" : "append"](record);
  };
  add(records);
  return { journal, add, problems };
}

describe("a run's journal", () => {
  it.each(["create a", "create a, a=1", "saving 2, create a, saved 2", "create a, a=1, end a, delete b"])(
    "has %j on disk at once, in place of an older journal",
    (records) => {
      writeFiles(folder, { [name]: "older" });
      const { journal } = journalWith(records);
      expect([readFiles(folder), journal.isPartial]).toEqual([{ [name]: textOf(records) }, false]);
    },
  );

  it.each(["close", "remove"])("leaves an older journal alone if the run only saves, and then calls %s", (end) => {
    writeFiles(folder, { [name]: "older" });
    journalWith("saving 2, saved 2").journal[end]();
    expect(readFiles(folder)).toEqual({ [name]: "older" });
  });

  it("writes the end of a call before the event loop goes on, each time", async () => {
    const { add } = journalWith("create a, create b, create c, end a, end b");
    await setImmediate();
    expect(readJournalFile(file)).toBe(textOf("create a, create b, create c, end a, end b"));
    add("end c");
    await setImmediate();
    expect(readJournalFile(file)).toBe(textOf("create a, create b, create c, end a, end b, end c"));
  });

  it("is complete once it is closed, and takes nothing more", () => {
    const { journal, add } = journalWith("create a, end a");
    journal.close();
    add("create b");
    expect([readFiles(folder), journal.isPartial]).toEqual([{ [name]: textOf("create a, end a") }, false]);
  });

  it.each(["", "create a", "create a, end a", "end a"])("does not come back once it is removed after %j", (records) => {
    const { journal, add } = journalWith(records);
    journal.remove();
    add("create b");
    expect(readdirSync(folder)).toEqual([]);
  });

  it("is encrypted after its first line", () => {
    journalWith("a=1", cipher);
    expect(readJournalFile(file)).toBe(sealed);
  });

  it.skipIf(process.platform === "win32")("can be read only by its owner, where files have modes", () => {
    journalWith("a=1");
    expect(statSync(file).mode & 0o777).toBe(0o600);
  });

  it("reports once that it cannot be created, and leaves no file", () => {
    mkdirSync(file, { recursive: true });
    const { journal, problems } = journalWith("create a, create b");
    expect([problems.length, journal.isPartial, readFiles(folder)]).toEqual([1, false, {}]);
  });

  it("ends at the first record that fails, so that it has no gap", () => {
    const seal = (line, index) => {
      if (index === 2) throw new Error("no room");
      return cipher.seal(line, index);
    };
    const { journal, problems } = journalWith("create a, a=1, create b", { ...cipher, seal });
    expect([problems.length, journal.isPartial, readJournalFile(file)]).toEqual([1, true, sealed]);
  });
});

describe("a journal that a run has left", () => {
  it("may be missing, which is no problem", () => {
    expect([readJournalFile(file), journalFileProblem(file)]).toEqual([undefined, undefined]);
  });

  it.each([
    [undefined, textOf("create a")],
    [cipher, sealed],
  ])("is rewritten with only the given records: %#", (encryption, want) => {
    writeFiles(folder, { [name]: textOf("create a, create b, b=1, end b") });
    rewriteJournal(file, [start, recordOf("create a")], encryption);
    expect([readFiles(folder), journalFileProblem(file)]).toEqual([{ [name]: want }, undefined]);
  });

  it.each([
    ["other/dev.jsonl", "new"],
    [name, "new"],
    ["terraform.tfstate.journal", undefined],
  ])("moves to %s and the backend %j with all its records", (target, backend) => {
    writeFiles(folder, { [name]: textOf("create a, a=1") });
    expect(moveJournal(file, path.join(folder, target), backend)).toBeUndefined();
    expect(readFiles(folder)).toEqual({ [target]: textOf("create a, a=1", { ...start, backend }) });
  });

  it("stays if it cannot be moved", () => {
    const files = { [name]: textOf("create a"), other: "a file" };
    writeFiles(folder, files);
    expect(moveJournal(file, path.join(folder, "other/dev.jsonl"), "new")).toEqual(expect.any(String));
    expect(readFiles(folder)).toEqual(files);
  });

  it.each([
    [["dev.jsonl"], []],
    [["dev.jsonl.a1.pending"], []],
    [
      ["dev.jsonl", "prod.jsonl"],
      ["folder", path.join("folder", "prod.jsonl")],
    ],
    [["terraform.tfstate.journal"], ["folder"]],
    [["dev.jsonl.journal"], ["folder"]],
  ])("is removed as the first of %j, which leaves %j", (names, want) => {
    writeFiles(folder, Object.fromEntries(names.map((each) => [`folder/${each}`, ""])));
    removeJournal(path.join(folder, "folder", names[0]));
    expect(readdirSync(folder, { recursive: true }).sort()).toEqual(want);
  });
});
