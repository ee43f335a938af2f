import { expect, it } from "vitest";
import { similarCommand } from "../arguments/similar-command.js";
import { commands } from "./index.js";

it.each(
  Object.entries({
    paln: "plan",
    pln: "plan",
    plann: "plan",
    aply: "apply",
    apyl: "apply",
    aplyy: "apply",
    inti: "init",
    fmr: "fmt",
    destory: "destroy",
    vaildat: "validate",
    outputs: "output",
    status: "state",
    diff: "drift",
    forceunlock: "force-unlock",
  }),
)("%s suggests %s", (given, want) => {
  expect(similarCommand(given, Object.keys(commands))).toBe(want);
});

it.each(["", "x", "up", "cd", "rm", "run", "dev", "help", "down", "info", "clean", "deploy", "preview"])(
  "%j suggests nothing",
  (given) => {
    expect(similarCommand(given, Object.keys(commands))).toBeUndefined();
  },
);

it.each(Object.entries({ ls: "list", move: "mv", shwo: "show", cp: undefined }))(
  "state %s suggests %s",
  (given, want) => {
    expect(similarCommand(given, Object.keys(commands.state.members))).toBe(want);
  },
);
