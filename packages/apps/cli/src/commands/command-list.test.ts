import { expect, it } from "vitest";
import { renderCommandList, renderCommandsByTask, renderFirstPage } from "./command-list.js";

const commandLines = (help: string) => help.match(/^ {2}[a-z].*/gm)?.sort();

it("the help by task has each listed command once, with its summary", () => {
  const lines = commandLines(renderCommandsByTask("landform"));
  expect(lines).toContain("  plan          Show changes required by the current configuration");
  expect(lines).toEqual(commandLines(renderCommandList("terraform")));
});

it("the first page fits 50 lines of 80 columns", () => {
  const lines = renderFirstPage("landform").trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
});

it("the first page names each listed command once", () => {
  const page = renderFirstPage("landform");
  const described = (help) => help.match(/(?<=^ {2})[a-z-]+(?= {2,}[A-Z])/gm).filter((name) => !name.startsWith("-"));
  const named = page.match(/(?<=^ {2}[A-Z]\w+ +)[a-z].*/gm).flatMap((line) => line.split(", "));
  expect([...described(page), ...named].sort()).toEqual(described(renderCommandList("terraform")).sort());
});

it("the first screen mentions -all and compare", () => {
  const screen = renderFirstPage("landform").split("\n").slice(0, 23).join("\n");
  expect(screen).toMatch(/ -all\b.*\n {2}compare /s);
});
