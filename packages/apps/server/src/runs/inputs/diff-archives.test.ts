import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import tar from "tar-stream";
import { describe, expect, it } from "vitest";
import { diffArchives, hasDiff } from "./diff-archives.js";

/** Null stands for a symbolic link. */
type Files = Readonly<Record<string, string | Buffer | null>>;

async function archiveOf(files: Files): Promise<Buffer> {
  const pack = tar.pack();
  for (const [name, content] of Object.entries(files))
    if (content === null) pack.entry({ name, type: "symlink", linkname: "other.tf" });
    else pack.entry({ name }, content);
  pack.finalize();
  return gzipSync(await buffer(pack));
}

async function diffs(before: Files, after: Files): Promise<readonly string[]> {
  const archives = { before: await archiveOf(before), after: await archiveOf(after) };
  const found = await diffArchives(archives, Object.keys({ ...before, ...after }), []);
  return [...(found?.values() ?? [])].map((diff) =>
    diff.kind === "none"
      ? diff.reason
      : diff.hunks
          .flat()
          .map(({ kind, number, text, hidden = "" }) => `${number} ${kind} ${text}${hidden}`)
          .join("; "),
  );
}

const numbered = (count: number): string => Array.from({ length: count }, (_, index) => `# ${index + 1}\n`).join("");
const filesOf = (count: number, text: string): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.tf`, text]));

describe("diffArchives", () => {
  it.each([
    ["an edit", "a\nb\n", "a\nc\n", "1 kept a; 2 removed b; 2 added c"],
    ["a new file", undefined, "a", "1 added a"],
    ["a removed file", "a\n", undefined, "1 removed a"],
    ["the end of a long file", numbered(5000), numbered(5001).replace("# 5001", "x"), /^4998 kept .*5001 added x$/],
    ["other line endings", "a\nb", "a\r\nb\r\n", ""],
    ["a changed secret", 'token = "a1"', 'token = "b2"', "1 removed token = secret; 1 added token = secret"],
    ["a NUL", "a", "a\0", "binary"],
    ["invalid UTF-8", Buffer.of(0xff), "a", "binary"],
    ["a link", "a", null, "link"],
    ["a huge file", "a", "#".repeat(300_000), "large-file"],
    ["a huge change", "a", numbered(1001), "large-change"],
  ])("%s", async (_, before, after, want) => {
    const only = (content) => (content === undefined ? {} : { "main.tf": content });
    expect(await diffs(only(before), only(after))).toEqual([
      typeof want === "string" ? want : expect.stringMatching(want),
    ]);
  });

  it("hides an unchanged default that only one version marks as sensitive", async () => {
    const variable = (flag: boolean) => ({ "main.tf": `variable "a" {\n default = "x"\n sensitive = ${flag}\n}` });
    for (const flag of [true, false])
      expect((await diffs(variable(flag), variable(!flag)))[0]).toContain("2 kept  default = secret;");
  });

  it("limits the files and the lines of one request", async () => {
    expect((await diffs({}, filesOf(32, "a"))).indexOf("beyond-limit")).toBe(30);
    expect(await diffs({}, filesOf(4, numbered(1001)))).toEqual([...Array(3).fill("large-change"), "beyond-limit"]);
  });

  it("has no result for a damaged archive", async () => {
    const archives = { before: Buffer.from("damaged"), after: await archiveOf({}) };
    expect(await diffArchives(archives, ["main.tf"], [])).toBeUndefined();
  });
});

it("hasDiff accepts only code", () => {
  const names = ["a.tf", "b/a.tofu", "a.tf.ts", "a.tfvars", "a.tf.json", "a.ts", "a.tf.bak", ".env"];
  expect(names.filter(hasDiff)).toEqual(["a.tf", "b/a.tofu", "a.tf.ts"]);
});
