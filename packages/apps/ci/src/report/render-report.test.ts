import { describe, expect, it } from "vitest";
import { renderReport } from "./render-report.js";
import type { ReportEntry, ReportOutcome } from "./report.js";

const commit = "0123456789abcdef";
const entry = (outcome: ReportOutcome, more: Partial<ReportEntry> = {}): ReportEntry => ({
  name: "app",
  outcome,
  diagnostics: [],
  ...more,
});

function change(name: string, actions: string[], before: unknown, after: unknown) {
  return { address: `thing.${name}`, mode: "managed", type: "thing", name, change: { actions, before, after } };
}

function planned(name: string, resource_changes: object[], output_changes = {}): ReportEntry {
  const lookups = { schemaOf: () => undefined, causesOf: () => [], outputCausesOf: () => [] };
  const plan = { document: { resource_changes, output_changes }, dialect: "tofu", mode: "normal", ...lookups };
  return entry("planned", { name, plan: plan as ReportEntry["plan"] });
}

const fold = (title: string, diff: string[]) => [
  `<details><summary>${title}</summary>`,
  "```diff",
  ...diff,
  "```",
  "</details>",
];

describe("renderReport", () => {
  it.each([
    { outcomes: [], state: "success" },
    { outcomes: ["planned", "waiting", "applied"], state: "success" },
    { outcomes: ["planned", "pending"], state: "pending" },
    { outcomes: ["planned", "skipped"], state: "failure" },
    { outcomes: ["pending", "denied"], state: "failure" },
    { outcomes: ["pending", "failed"], state: "failure" },
  ] as const)("is $state for $outcomes", ({ outcomes, state }) => {
    expect(renderReport({ commit, entries: outcomes.map((each) => entry(each)) }, 10_000).state).toBe(state);
  });

  it("adds up what all rounds have done, and links each", () => {
    const first = planned("app", [change("database", ["delete"], {}, null)]);
    const second = planned("app", [change("disk", ["delete", "create"], {}, {})]);
    const earlierRounds = [{ ...first, outcome: "applied", url: "https://example.test/1" }];
    const entries = [{ ...second, outcome: "applied", applied: { add: 0, change: 1, destroy: 0 }, earlierRounds }];
    const { body, description } = renderReport({ commit, entries }, 10_000);
    expect(description).toBe("Applied: 0 to add, 1 to change, 1 to destroy.");
    expect(body).toMatch(/app \(round 1\).*example.test\/1.*app \(round 2\)` \| 0 \| 1 \| 0 .*thing.database/s);
  });

  it("keeps what a failed attempt has destroyed, and takes the status from the retry", () => {
    const first = planned("app", [change("database", ["delete"], {}, null), change("disk", ["create"], null, {})]);
    const retry = planned("app", [change("disk", ["create"], null, {})]);
    const earlierAttempts = [{ ...first, outcome: "failed", applied: { add: 0, change: 0, destroy: 1 } }];
    const entries = [{ ...retry, outcome: "applied", earlierAttempts }];
    const { body, description } = renderReport({ commit, entries }, 10_000);
    expect(description).toBe("Applied: 1 to add, 0 to change, 1 to destroy.");
    expect(body).toMatch(/app, attempt 1.*failed.*app, attempt 2.*applied.*thing.database/s);
  });

  it("shows the paragraphs of an error's summary as prose", () => {
    const summary = "The bucket does not exist.\n\nCreate it, and wait\na minute.\n";
    const diagnostics = [{ severity: "error", summary, detail: "See the log." }] as const;
    expect(renderReport({ commit, entries: [entry("failed", { diagnostics })] }, 10_000).body).toContain(
      "**Error in `app`:** The bucket does not exist.\n  - Create it, and wait a minute. See the log.",
    );
  });

  const plan = { document: {} } as ReportEntry["plan"];
  const unchanged = entry("planned", { plan });

  it.each([
    { beside: entry("failed"), description: "Failed: No plan for 1 of 2." },
    { beside: entry("skipped"), description: "Not complete: No plan for 1 of 2." },
    { beside: entry("pending"), description: "In progress: No plan for 1 of 2." },
    { beside: entry("failed", { plan }), description: "Failed" },
    { beside: unchanged, description: "Planned: No changes." },
  ])("describes an unchanged plan and one that is $beside.outcome as $description", ({ beside, description }) => {
    expect(renderReport({ commit, entries: [unchanged, beside] }, 10_000).description).toBe(description);
  });

  it("has a table, then destructions, then folded diffs, and shows what roots share once", () => {
    const tagged = (id: string) =>
      change("web", ["update"], { id, tags: { env: id, team: "a" } }, { id, tags: { env: id, team: "b" } });
    const gone = change("old", ["delete"], { size: 1 }, null);
    const entries = [
      planned("dev", [tagged("dev"), gone]),
      planned("staging", [tagged("staging"), gone]),
      planned("prod", [tagged("prod"), change("extra", ["create"], null, { size: 2 })]),
      planned("dns", []),
    ];
    expect(renderReport({ commit, entries }, 10_000).body.split("\n").filter(Boolean)).toEqual([
      "## Planned",
      "Commit `0123456789`",
      "**1 to add, 3 to change, 2 to destroy.**",
      "| Root | Add | Change | Destroy |",
      "| :-- | --: | --: | --: |",
      "| `dev`, `staging` | 0 | 1 | **1** |",
      "| `prod` | 1 | 1 | 0 |",
      "No changes in `dns`.",
      "### Destructive changes",
      "- **Destroy** `thing.old` in `dev`, `staging`",
      "### Updates",
      "- `thing.web` in `dev`, `staging`, `prod`: `tags`",
      ...fold("<code>dev</code>, <code>staging</code>: 1 change", [
        "  # thing.old will be destroyed",
        '-   resource "thing" "old" {',
        "-       size = 1 -> null",
        "    }",
      ]),
      ...fold("<code>dev</code>, <code>staging</code>, <code>prod</code>: 1 change", [
        "  # As in dev:",
        "  # thing.web will be updated in-place",
        '!   resource "thing" "web" {',
        '        id   = "dev"',
        "!       tags = {",
        '            env  = "dev"',
        '!           team = "a" -> "b"',
        "        }",
        "    }",
      ]),
      ...fold("<code>prod</code>: 1 change", [
        "  # thing.extra will be created",
        '+   resource "thing" "extra" {',
        "+       size = 2",
        "    }",
      ]),
    ]);
  });

  it("gives no row to a root without changes, unless it has a problem of its own", () => {
    const read = { ...change("zone", ["read"], null, { id: 1 }), mode: "data" };
    const entries = [
      { ...planned("broken", []), outcome: "failed" as const },
      { ...planned("held", []), outcome: "skipped" as const },
      planned("reader", [read]),
    ];
    expect(renderReport({ commit, entries }, 10_000).body.match(/^(?:\| `\w+`|No changes in .*)/gm)).toEqual([
      "| `broken`",
      "No changes in `held`, `reader`.",
    ]);
  });

  it("does not take different changes of one object for the same", () => {
    const resized = (size: number) => [change("web", ["update"], { size: 1 }, { size })];
    const { body } = renderReport({ commit, entries: [planned("a", resized(2)), planned("b", resized(3))] }, 10_000);
    expect(body).toMatch(/\| `a` \|.*\n\| `b` \|[\s\S]*size = 1 -> 2[\s\S]*size = 1 -> 3/);
  });

  it("counts moves, imports and outputs in the status", () => {
    const [moved, imported] = ["moved", "imported"].map((name) => change(name, ["no-op"], {}, {}));
    const changes = [
      { ...moved, previous_address: "thing.before" },
      { ...imported, change: { ...imported.change, importing: { id: "1" } } },
    ];
    const entries = [planned("a", changes, { url: { actions: ["create"], before: null, after: "x" } })];
    expect(renderReport({ commit, entries }, 10_000).description).toBe(
      "Planned: 0 to add, 0 to change, 0 to destroy, 1 to import, 1 to move, 1 output.",
    );
  });

  it("reports one mistake once", () => {
    const diagnostics = [{ severity: "error", summary: "Unsupported argument", detail: "" }] as const;
    const entries = ["a", "b"].map((name) => entry("failed", { name, diagnostics }));
    expect(renderReport({ commit, entries }, 10_000).body.split("\n").slice(4)).toEqual([
      "| Root | Result |",
      "| :-- | :-- |",
      "| `a`, `b` | failed |",
      "",
      "- **Error in `a`, `b`:** Unsupported argument",
    ]);
  });

  it("keeps every destruction of a plan whose diffs do not fit", () => {
    const many = (action: string, count: number) =>
      Array.from({ length: count }, (_, index) => {
        const value = { text: "計".repeat(200) };
        return change(
          `${action}${index}`,
          [action],
          action === "delete" ? value : null,
          action === "create" ? value : null,
        );
      });
    const { body } = renderReport(
      { commit, entries: [planned("a", [...many("create", 300), ...many("delete", 120)])] },
      20_000,
    );
    expect(Buffer.byteLength(body)).toBeLessThanOrEqual(20_000);
    expect(body.match(/`thing\.delete\d+`/g)).toHaveLength(120);
    expect(body).toMatch(/Left out for length:\*\* \d+ diffs \(destroy: \d+, create: 300\)/);
  });

  it("keeps names, messages and addresses of pages as text", () => {
    const detail = "@team closes #1 and GH-2, deadbeef1\n/merge\n<!-- landform-record 1 -->";
    const diagnostics = [{ severity: "error", summary: "**Bold**", detail } as const];
    const entries = [entry("failed", { name: "@a`|\n/close", url: "https://example.test/a)b" })];
    expect(
      renderReport({ commit, entries, diagnostics, url: "javascript:x" }, 10_000).body.split("\n").filter(Boolean),
    ).toEqual([
      "## Failed",
      "Commit `0123456789` · Log",
      "**Error:** `**Bold**`. `@team` closes `#1` and `GH-2`, `deadbeef1` `/merge` `<!--` landform-record 1 `-->`",
      "| Root | Result |",
      "| :-- | :-- |",
      "| [`` @a`\\|\\n/close ``](https://example.test/a%29b) | failed |",
    ]);
  });

  it("counts its limit in bytes", () => {
    const entries = Array.from({ length: 600 }, (_, index) =>
      entry("pending", { name: `環境-${index}`, notes: ["計画".repeat(40) + index] }),
    );
    const size = Buffer.byteLength(renderReport({ commit, entries }, 20_000).body);
    expect(size).toBeLessThanOrEqual(20_000);
    expect(size).toBeGreaterThan(15_000);
  });
});
