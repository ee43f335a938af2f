import { expect, it } from "vitest";
import { renderCommandList, renderCommandsByTask } from "./command-list.js";

const commandLines = (help: string) => help.match(/^ {2}[a-z].*/gm)?.sort();

it("the help by task has each listed command once, with its summary", () => {
  const lines = commandLines(renderCommandsByTask("landform"));
  expect(lines).toContain("  plan          Show changes required by the current configuration");
  expect(lines).toEqual(commandLines(renderCommandList("terraform")));
});

it("the first screen mentions -all and compare", () => {
  const screen = renderCommandsByTask("landform").split("\n").slice(0, 23).join("\n");
  expect(screen).toMatch(/ -all\b.*\n {2}compare /s);
});
