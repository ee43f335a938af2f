import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { cleanEnvironment, landform } from "../../support/sandbox.js";

it("opens the state, saved plan, encrypted state and journal that release 0.1.0 wrote", () => {
  const check = fileURLToPath(new URL("../../released/stored/check.sh", import.meta.url));
  const { status, stdout, stderr } = spawnSync("sh", [check, landform], { env: cleanEnvironment(), encoding: "utf8" });
  expect({ status, stdout, stderr }).toEqual({
    status: 0,
    stdout: "ok state\nok plan\nok encrypted\nok journal\n",
    stderr: "",
  });
});
