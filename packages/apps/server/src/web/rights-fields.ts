import { html } from "hono/html";
import { permitsNothing, type Right, type Rights, valuesOfRight } from "../security/permissions.js";
import { type Place, rightsAt } from "../security/right-names.js";
import { choiceField, switchField } from "./api-forms.js";
import type { Html } from "./layout.js";

const labels: Readonly<Partial<Record<Right, string>>> = {
  runs: "Runs",
  variables: "Variables",
  "state-versions": "States",
  locking: "Lock and unlock",
  create: "Create workspaces",
  move: "Move workspaces",
  delete: "Delete workspaces",
  settings: "Project settings",
  teams: "Project teams",
  "variable-sets": "Variable sets",
};

const helpTexts: Readonly<Partial<Record<Right, string>>> = {
  runs: "A plan executes the team's code, which can read the state and the credentials.",
  "state-versions":
    "With read-outputs, the team gets all outputs, including sensitive ones. With read or write, it can download states and their secrets.",
};

/** The fields of a custom access to `place`, filled in with `rights`. */
export function rightsFields(place: Place, rights: Rights): Html {
  const [lists, boxes]: [Html[], Html[]] = [[], []];
  for (const [path, right] of usefulRights(place)) {
    const value = rights[right];
    if (typeof value === "boolean") boxes.push(switchField(labelOf(right), path, value));
    else lists.push(choiceField(labelOf(right), path, valuesOfRight(right).map(String), value, helpTexts[right]));
  }
  return html`<div class="row">${lists}</div><div class="row">${boxes}</div>`;
}

/** What `rights` grant, such as "Runs: read · Lock and unlock". */
export function describeRights(place: Place, rights: Rights): string {
  return usefulRights(place)
    .flatMap(([, right]) => {
      const value = rights[right];
      if (value === false || value === "none") return [];
      return value === true ? labelOf(right) : `${labelOf(right)}: ${value}`;
    })
    .join(" · ");
}

function usefulRights(place: Place): ReturnType<typeof rightsAt> {
  return rightsAt(place).filter(([, right]) => !permitsNothing(right));
}

function labelOf(right: Right): string {
  return labels[right] ?? right;
}
