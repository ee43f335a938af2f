import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { filesBelow, read, repository } from "./repository.js";

const withoutCodeBlocks = (file: string) => read(file).replaceAll(/^ *```.*?^ *```/gms, "");

/** The anchors that GitHub gives to the headings. */
function anchorsOf(file: string): string[] {
  const headings = withoutCodeBlocks(file).match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

it.each(["README.md", "CONTRIBUTING.md", "CHANGELOG.md", ...filesBelow("docs", /\.md$/)])(
  "every relative link in %s resolves",
  (page) => {
    const prose = withoutCodeBlocks(page).replaceAll(/`[^`\n]*`/g, "");
    const broken = (prose.match(/(?<=\]\()(?![a-z]+:)[^)\s]+/g) ?? []).filter((link) => {
      const [file = "", anchor] = link.split("#");
      const target = path.resolve(repository, path.dirname(page), file || path.basename(page));
      return (
        !existsSync(target) || (anchor !== undefined && target.endsWith(".md") && !anchorsOf(target).includes(anchor))
      );
    });
    expect(broken).toEqual([]);
  },
);

it("the index lists every page of the manual", () => {
  const pages = filesBelow("docs", /\.md$/).map((page) => path.relative("docs", page));
  const index = read("docs/index.md");
  const unlisted = pages.filter(
    (page) => !/^(contributing\/decisions|index)/.test(page) && !index.includes(`(${page})`),
  );
  expect(unlisted).toEqual([]);
});
