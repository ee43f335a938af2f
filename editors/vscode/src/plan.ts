import { commands, type Disposable, MarkdownString, StatusBarAlignment, ThemeColor, window } from "vscode";
import type { LanguageServer, PlanStatus } from "./language-server.js";
import { fileToRun } from "./our-files.js";

const icons = { planning: "sync~spin", planned: "eye", failed: "error" };

/** The commands of the plan in the editor, and its totals in the status bar. */
export function registerPlan(server: LanguageServer): Disposable[] {
  const item = window.createStatusBarItem("plan", StatusBarAlignment.Left);
  item.name = "Landform Plan";
  item.command = "landform.choosePlanAction";

  function show(status: PlanStatus | undefined): void {
    void commands.executeCommand("setContext", "landform.hasPlan", status !== undefined && status.state !== "stopped");
    if (status === undefined || status.state === "stopped") {
      item.hide();
      return;
    }
    item.text = `$(${icons[status.state]}) ${status.text}`;
    item.tooltip = new MarkdownString().appendCodeblock(status.detail, "plaintext");
    item.backgroundColor = status.state === "failed" ? new ThemeColor("statusBarItem.errorBackground") : undefined;
    item.show();
  }

  return [
    item,
    server.onPlan(show),
    commands.registerCommand("landform.startPlan", () => startPlan(server)),
    commands.registerCommand("landform.refreshPlan", () => server.execute("landform.plan.refresh")),
    commands.registerCommand("landform.stopPlan", () =>
      server.execute("landform.plan.stop").finally(() => show(undefined)),
    ),
    commands.registerCommand(item.command, choosePlanAction),
  ];
}

async function startPlan(server: LanguageServer): Promise<void> {
  const file = await fileToRun();
  if (file !== undefined) await server.execute("landform.plan.start", file.toString(), "quiet");
}

async function choosePlanAction(): Promise<void> {
  const chosen = await window.showQuickPick([
    { label: "Refresh Plan", description: "Read objects and data sources again", command: "landform.refreshPlan" },
    { label: "Choose Environment", command: "landform.chooseEnvironment" },
    { label: "Choose Variable Files", command: "landform.chooseVariableFiles" },
    { label: "Stop Plan", command: "landform.stopPlan" },
  ]);
  if (chosen !== undefined) await commands.executeCommand(chosen.command);
}
