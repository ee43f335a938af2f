// @module-tag long
import path from "node:path";
import { expect, it } from "vitest";
import { workspacePackages } from "../../scripts/workspace.ts";
import { commandHelps, renderCliReference } from "./cli-reference.js";
import { filesBelow, read, repository } from "./repository.js";

const page = "docs/reference/cli.md";
const marker = "<!-- The rest is generated from the help texts by `npm run docs:cli`. -->";
const [introduction = ""] = read(page).split(marker);

it("docs/reference/cli.md has the current help texts (`npm run docs:cli` updates it)", async () => {
  const text = `${introduction}${marker}\n\n${await renderCliReference()}\n`;
  await expect(text).toMatchFileSnapshot(path.join(repository, page));
});

it("a command's list and links lead to exactly the options of its help", async () => {
  const sections = new Map(
    (await renderCliReference())
      .split(/^#+ /m)
      .map((text) => [text.split("\n")[0].toLowerCase().replaceAll(" ", "-"), text]),
  );
  const rowsIn = (anchor) =>
    Array.from(sections.get(anchor).matchAll(/^- `(.+?)`: (.*)$/gm), ([, flag, text]) => ({ flag, text }));
  const sorted = (rows) => rows.toSorted((a, b) => a.flag.localeCompare(b.flag));
  for (const { name, rows } of await commandHelps()) {
    const anchor = name.replaceAll(" ", "-");
    const links = sections.get(anchor).matchAll(/\[(?:`(.+?)`|[a-z ]+)\]\(#(.+?)\)/g);
    const linked = [...links].flatMap(([, named, target]) =>
      rowsIn(target).filter(({ flag }) => named === undefined || flag.split(/[ =]/)[0] === named),
    );
    expect(sorted([...rowsIn(anchor), ...linked]), name).toEqual(sorted(rows));
  }
});

/** Set by landform or its build, not by users. */
const internal = /^(TF_PLUGIN_MAGIC_COOKIE|LANDFORM_WRITE_CODE_CACHE)$/;

it("docs/reference/cli.md lists every environment variable of ours, Terraform's or OpenTofu's that the code names", () => {
  const sources = workspacePackages(repository)
    .filter(({ directory }) => directory.startsWith("packages"))
    .flatMap(({ directory }) => filesBelow(`${directory}/src`, /(?<!\.test)\.ts$/))
    // It lists Terragrunt's variables without their prefix, such as TF_PATH for TG_TF_PATH.
    .filter((file) => !file.endsWith("option-variables.ts"))
    .map(read);
  const used = new Set(sources.flatMap((text) => text.match(/\b(?:LANDFORM|TFE?|OPENTOFU)_[A-Z_]*[A-Z]\b/g) ?? []));
  const prefixes = introduction.match(/(?<=`)[A-Z_]+_(?=\*`)/g) ?? [];
  const isListed = (name: string) =>
    introduction.includes(`\`${name}\``) || prefixes.some((each) => name.startsWith(each));
  expect(used).toContain("TF_LOG");
  expect([...used].filter((name) => !internal.test(name) && !isListed(name))).toEqual([]);
});
