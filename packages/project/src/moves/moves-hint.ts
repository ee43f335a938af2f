import { suggestsMoves } from "@landform/engine";
import { likelyMovesNote, type Plan } from "@landform/plan";
import type { Project } from "../project.js";

/** The sentence that suggests `landform moves`, if the command is likely to propose something. */
export function movesHint({ root, dialect }: Project, plan: Plan): string | undefined {
  return suggestsMoves(plan, root, dialect) ? likelyMovesNote : undefined;
}
