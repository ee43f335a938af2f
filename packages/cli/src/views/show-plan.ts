import type { Plan } from "@landform/plan";
import { planText as formatPlan, type SchemaCatalog } from "landform";
import type { CommandContext } from "../command.js";

/** The plan as text for the command's terminal. */
export function planText(plan: Plan, schemas: SchemaCatalog, context: CommandContext): string {
  const { terminal, dialect, showSensitive } = context;
  return formatPlan(plan, schemas, { style: terminal.style, width: terminal.width, dialect, showSensitive });
}
