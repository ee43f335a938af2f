import { expect, it } from "vitest";
import { standInDatabase } from "../testdata/stand-in-store.js";
import { JobSession } from "./job-session.js";
import { ClaimLost } from "./session.js";

const job = { id: "job-1", runId: "run-1", workspaceId: "ws-1", workerId: "worker-1", attempt: 2 };

function writeJournal({ run = {}, lastRequest = 0 }) {
  const database = standInDatabase({
    runs: [{ id: "run-1", workerId: "worker-1", attempt: 2, lockRunId: "run-1", ...run }],
    jobs: [{ ...job, lastRequest }],
  });
  const request = { id: 5, request: { kind: "writeJournal", name: "1" }, body: Buffer.from("entry") };
  const replies = new JobSession(database, job).answer([request]);
  return { replies, isWritten: () => database.writes.includes("insert into journal_entries") };
}

it.each([
  { when: "its run has the lock", want: true },
  { when: "another run has the lock", run: { lockRunId: "run-2" }, want: false, error: "does not hold" },
  { when: "a later request has overtaken this one", lastRequest: 6, want: false },
])("a job writes the journal if $when: $want", async (row) => {
  const { replies, isWritten } = writeJournal(row);
  expect((await replies)[0].error).toEqual(row.error && expect.stringContaining(row.error));
  expect(isWritten()).toBe(row.want);
});

it.each([{ workerId: "worker-2" }, { attempt: 3 }])("a job writes nothing once its run has %j", async (run) => {
  const { replies, isWritten } = writeJournal({ run });
  await expect(replies).rejects.toThrow(ClaimLost);
  expect(isWritten()).toBe(false);
});
