import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { keywords } from "../../docs/site/.vitepress/search-keywords.js";
import { workspacePackages } from "../../scripts/workspace.ts";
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

const pages = filesBelow("docs", /\.md$/);

function relativeLinksOf(page: string): string[] {
  const prose = withoutCodeBlocks(page).replaceAll(/`[^`\n]*`/g, "");
  return prose.match(/(?<=\]\()(?![a-z]+:)[^)\s]+/g) ?? [];
}

function isDead(link: string, page: string): boolean {
  const [file = "", anchor] = link.split("#");
  const target = path.resolve(repository, path.dirname(page), file || path.basename(page));
  return !existsSync(target) || (anchor !== undefined && target.endsWith(".md") && !anchorsOf(target).includes(anchor));
}

const readmes = workspacePackages(repository)
  .map(({ directory }) => `${directory}/README.md`)
  .filter((file) => existsSync(path.join(repository, file)));

it.each(["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", ...pages, ...readmes])(
  "every relative link in %s resolves",
  (page) => {
    expect(relativeLinksOf(page).filter((link) => isDead(link, page))).toEqual([]);
  },
);

it("every page and heading that landform's messages and comments name exists", () => {
  const packages = workspacePackages(repository).map(({ directory }) => `${directory}/src`);
  const sources = [...packages, "editors/vscode/src", "pipelines", "scripts", "bin"].flatMap((folder) =>
    filesBelow(folder, /(?<!\.test)\.(?:ts|[cm]?js|yml)$/),
  );
  const links = sources.flatMap((file) => read(file).match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []);
  expect(links).toContain("docs/guides/troubleshooting.md#report-a-bug");
  expect(links.filter((link) => isDead(link, "README.md"))).toEqual([]);
});

it.each([
  { target: "source or test files", pattern: /\.\.\/(?:packages|tests|scripts)\b/ },
  { target: "design pages", pattern: /contributing\/design\/(?!index\.md)/ },
])("pages for users do not link to $target", ({ pattern }) => {
  const forUsers = ["README.md", ...pages.filter((page) => !page.startsWith("docs/contributing/"))];
  const links = forUsers.flatMap((page) => relativeLinksOf(page).map((link) => `${page}: ${link}`));
  expect(links.filter((link) => pattern.test(link))).toEqual([]);
});

it.each(["docs", "docs/contributing/design"])("the index of %s lists every page", (folder) => {
  const index = read(`${folder}/index.md`);
  const unlisted = filesBelow(folder, /\.md$/)
    .map((page) => path.relative(folder, page))
    .filter((page) => page !== "index.md" && !page.includes("design/") && !index.includes(`(${page})`));
  expect(unlisted).toEqual([]);
});

it("the search has keywords only for pages that exist", () => {
  expect(Object.keys(keywords).filter((page) => !pages.includes(`docs/${page}.md`))).toEqual([]);
});
