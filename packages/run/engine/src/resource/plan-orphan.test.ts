import { describe, expect, it } from "vitest";
import {
  fails,
  formatFindings,
  object,
  scriptedInstance,
  stored,
} from "../../../../../tests/support/scripted-instance.js";
import { planOrphan } from "./plan-orphan.js";

const renamed = { newState: object({ id: "1", name: "b" }) };
const gone = { newState: object(null) };

/** The object was stored as `{id=1}`, and has got a name since. Its block is gone, unless there is a `body`. */
async function planned({ body, orphan, walk, answers, ...options } = {}) {
  const { instance, diags } = await scriptedInstance(body, {
    dialect: "terraform-1.16",
    answers: { refresh: renamed, ...answers },
    ...options,
  });
  const effects = await planOrphan(
    body === undefined ? { ...instance, config: undefined } : instance,
    { stored: stored({ id: "1" }), previousAddress: instance.address, ...orphan },
    { refresh: true, refreshOnly: false, ...walk },
    diags,
  );
  return { effects, lines: formatFindings({ effects }, diags) };
}

const unread = ["previousRun {id=1}", "refreshed {id=1}"];
const read = ["previousRun {id=1}", "refreshed {id=1, name=b}"];
const drifted = [...read, "drift update"];
const vanished = ["previousRun {id=1}", "refreshed nothing"];
const deleted = "delete {id=1, name=b} -> null";
const reason = "delete_because_no_resource_config";
const keeps = "lifecycle { destroy = false }";

describe("an object without a place in the configuration", () => {
  it.each([
    ["is refreshed and destroyed", { orphan: { reason } }, [...drifted, `${deleted}; ${reason}`]],
    ["is destroyed by a removed block", { orphan: { destroy: true }, body: keeps }, [...drifted, deleted]],
    ["is destroyed as stored without a refresh", { walk: { refresh: false } }, [...unread, "delete {id=1} -> null"]],
    ["is shown as stored by Terraform 1.11", { dialect: "terraform" }, [...drifted, "delete {id=1} -> null"]],
    ["stays in a walk that only refreshes", { walk: { refreshOnly: true } }, drifted],
    ["needs no change if it is gone", { answers: { refresh: gone } }, [...vanished, "drift delete"]],
    ["has no effects if it cannot be read", { answers: { refresh: fails } }, ["error: Refused"]],
    [
      "has no change if the provider refuses",
      { capabilities: { planDestroy: true }, answers: { plan: fails } },
      [...drifted, "error: Refused"],
    ],
  ])("%s", async (_, options, want) => {
    expect((await planned(options)).lines).toEqual(want);
  });

  it("has a change with neither a reason nor a deposed key unless they are given", async () => {
    const { change } = (await planned()).effects.at(-1);
    expect(Object.keys(change)).toEqual([
      "address",
      "previousAddress",
      "provider",
      "change",
      "requiredReplace",
      "private",
    ]);
  });
});

describe("an object to forget", () => {
  const forgets = { destroy: false };
  const forgotten = "forget {id=1, name=b} -> null";

  it.each([
    ["by a removed block is not read by Terraform", { orphan: forgets }, [...unread, "forget {id=1} -> null"]],
    ["by its lifecycle is not read by Terraform", { body: keeps }, [...unread, "forget {id=1} -> null"]],
    ["is read in a walk that only refreshes", { orphan: forgets, walk: { refreshOnly: true } }, drifted],
    [
      "is read by OpenTofu 1.11, which warns",
      { orphan: forgets, dialect: "tofu-1.11" },
      [...drifted, forgotten, "warning: Resource going to be removed from the state"],
    ],
    [
      "gets the reason for forgetting it",
      { body: keeps, orphan: { reason }, dialect: "tofu" },
      [
        ...drifted,
        `${forgotten}; forgot_because_lifecycle_destroy_in_config`,
        "warning: Resource will be removed from the state",
      ],
    ],
    ["is the only one that OpenTofu warns of", { dialect: "tofu" }, [...drifted, deleted]],
  ])("%s", async (_, options, want) => {
    expect((await planned(options)).lines).toEqual(want);
  });
});

describe("a deposed object", () => {
  const orphan = { deposedKey: "00000001", reason };

  it("is destroyed as refreshed, without a reason", async () => {
    expect((await planned({ orphan, dialect: "terraform" })).lines).toEqual([...read, `${deleted}; deposed 00000001`]);
  });

  it("is in the plan even if it is gone", async () => {
    const { lines } = await planned({ orphan, answers: { refresh: gone } });
    expect(lines).toEqual([...vanished, "no-op null -> null; deposed 00000001"]);
  });
});
