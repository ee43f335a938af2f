import { expect, it } from "vitest";
import { decodeNote, encodeNote, infoWithNote, noteInInfo } from "./writer-note.js";

const note = { run: "r1", user: "ana@host", command: "state mv", commit: "a".repeat(40), isDirty: true };

it.each(["ana@host", "jürgen@host", "山田 太郎@ホスト", "CORP\\a&b=c+d%20@host", "a\r\nx-other: 1"])(
  "keeps the name %j",
  (user) => {
    const encoded = encodeNote({ ...note, user });
    expect(encoded).toMatch(/^[!-~]+$/);
    expect(decodeNote(encoded)).toEqual({ ...note, user });
    expect(noteInInfo(infoWithNote("landform run r1, with a lease of 60s", encoded))).toEqual({ ...note, user });
  },
);

it("cuts only the name to stay under 512 bytes", () => {
  const encoded = encodeNote({ ...note, user: "𠮷".repeat(1000) });
  expect(encoded.length).toBeLessThan(512);
  expect(decodeNote(encoded)).toEqual({ ...note, user: expect.stringMatching(/^𠮷+…$/u) });
});

it("keeps a job whole, cuts long names for it, and leaves out a URL that cannot fit", () => {
  const withJob = { ...note, jobUrl: "https://ci.test/team/infra/actions/runs/9", actor: "Ana Lima" };
  const long = "a".repeat(600);
  const cut = expect.stringMatching(/^a{24,}…$/);
  for (const [given, want] of [
    [withJob, withJob],
    [
      { ...withJob, user: long, actor: long },
      { ...withJob, user: cut, actor: cut },
    ],
    [
      { ...withJob, jobUrl: `https://ci.test/${long}` },
      { ...note, actor: "Ana Lima" },
    ],
  ]) {
    expect(encodeNote(given)).toMatch(/^[!-~]{1,511}$/);
    expect(decodeNote(encodeNote(given))).toEqual(want);
  }
});

it("reads its first format, and nothing else", () => {
  expect(decodeNote("v=1&run=r&user=a%40b&command=apply")).toEqual({ run: "r", user: "a@b", command: "apply" });
  for (const text of [undefined, "", "%", "v=2&run=r&user=a&command=apply", "v=1&user=a&command=apply"])
    expect(decodeNote(text)).toBeUndefined();
});

it("writes each optional fact only if it holds", () => {
  const bare = { run: "r", user: "a", command: "apply" };
  const all = { ...bare, commit: "c", isDirty: true, jobUrl: "j", actor: "b", deletesNothing: true };
  const text = "v=1&run=r&user=a&command=apply";
  expect(encodeNote({ ...bare, isDirty: false, deletesNothing: false })).toBe(text);
  expect(encodeNote(all)).toBe(`${text}&commit=c&dirty=1&job=j&actor=b&deleted=0`);
  expect([decodeNote(text), decodeNote(encodeNote(all))]).toStrictEqual([bare, all]);
  expect(infoWithNote("", text)).toBe(`landform-writer:${text}`);
});

it.each(["v=1&run=r&command=apply", "v=1&run=r&user=a"])("names nobody by the incomplete note %s", (text) => {
  expect(decodeNote(text)).toBeUndefined();
});

it("uses all 511 bytes, and cuts a name only if it must", () => {
  const userOf = (user, command = "apply") => decodeNote(encodeNote({ run: "r", user, command }))?.user;
  const room = 511 - "v=1&run=r&user=&command=apply".length;
  expect(userOf("a".repeat(room))).toBe("a".repeat(room));
  expect(userOf("a".repeat(room + 1))).toBe(`${"a".repeat(room - 9)}…`);
  expect(userOf("a".repeat(99), "c".repeat(470))).toBe(`${"a".repeat(8)}…`);
  expect(userOf("ana", "c".repeat(600))).toBe("…");
});

it("drops a URL before it cuts a name to fewer than 24 characters", () => {
  const note = { run: "r", user: "a".repeat(60), command: "apply" };
  expect(decodeNote(encodeNote({ ...note, jobUrl: "j".repeat(460) }))).toEqual(note);
});
