import { expect, it } from "vitest";
import { settingValues } from "../store/workspace-settings.js";
import { settingsOf, workspaceForm } from "./workspace-settings.js";

const guards = [
  { attribute: "project-remote-state", setting: "sharesStateInProject" },
  { attribute: "global-remote-state", setting: "sharesState" },
  { attribute: "auto-apply", setting: "autoApply" },
  { attribute: "auto-apply-run-trigger", setting: "autoAppliesTriggered" },
  { attribute: "allow-destroy-plan", setting: "allowsDestroy" },
];

it.each(guards)("$attribute switches $setting and nothing else, and is read back", ({ attribute, setting }) => {
  for (const value of [true, false]) {
    const settings = settingsOf(workspaceForm.parse({ [attribute]: value }));
    expect(settings).toEqual({ [setting]: value, notes: {} });
    expect(settingValues(settings)[attribute]).toBe(value);
  }
});

it.each(guards)("$attribute takes no text for a boolean", ({ attribute }) => {
  expect(workspaceForm.safeParse({ [attribute]: "false" }).success).toBe(false);
});
