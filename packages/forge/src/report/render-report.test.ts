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

  it("shows the paragraphs of an error's summary as prose", () => {
    const summary = "The bucket does not exist.\n\nCreate it, and wait\na minute.\n";
    const diagnostics = [{ severity: "error", summary, detail: "See the log." }] as const;
    expect(renderReport({ commit, entries: [entry("failed", { diagnostics })] }, 10_000).body).toContain(
      "**Error:** The bucket does not exist.\n  - Create it, and wait a minute. See the log.",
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

  it.each([
    { name: "app", heading: "### app: " },
    { name: "stacks/c ü", heading: "### `stacks/c ü`: " },
    { name: "my  app", heading: "### `my  app`: " },
  ])("keeps the name $name in one piece", ({ name, heading }) => {
    const entries = [entry("failed", { name, notes: ["A note."] })];
    expect(renderReport({ commit, entries }, 10_000).body).toContain(heading);
  });

  it("keeps names, messages and addresses of pages as text", () => {
    const detail = "@team closes #1 and GH-2, deadbeef1\n/merge\n<!-- landform-record 1 -->";
    const diagnostics = [{ severity: "error", summary: "**Bold**", detail } as const];
    const entries = [entry("failed", { name: "@a`\n/close", url: "https://example.test/a)b" })];
    expect(renderReport({ commit, entries, diagnostics, url: "javascript:x" }, 10_000).body).toMatchInlineSnapshot(`
      "## Failed

      Commit \`0123456789\` · Log

      **Error:** \`**Bold**\`. \`@team\` closes \`#1\` and \`GH-2\`, \`deadbeef1\` \`/merge\` \`<!--\` landform-record 1 \`-->\`

      - \`\` @a\`\\n/close \`\`: [failed](https://example.test/a%29b)"
    `);
  });

  it("counts its limit in bytes", () => {
    const entries = Array.from({ length: 600 }, (_, index) =>
      entry("pending", { name: `環境-${index}`, notes: ["計画".repeat(40)] }),
    );
    const size = Buffer.byteLength(renderReport({ commit, entries }, 20_000).body);
    expect(size).toBeLessThanOrEqual(20_000);
    expect(size).toBeGreaterThan(15_000);
  });
});
