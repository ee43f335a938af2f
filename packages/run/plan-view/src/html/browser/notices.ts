import type { Finding } from "../../review/finding.js";
import { counted } from "./counts.js";
import { type Content, html } from "./dom.js";
import { addressLink } from "./links.js";
import { groupBy, hasManyPlans, type Plan, plans } from "./model.js";

/** The findings and notes of all plans, for the header. */
export function notices(): Content {
  const findings = plans.flatMap((plan) => plan.findings);
  const counts = [...groupBy(findings, ({ severity }) => severity)].map(([name, all]) => counted(all.length, name));
  return [
    findings.length > 0 && panel(counts.join(", "), plans.map(findingLines)),
    hasManyPlans
      ? panel("Plans", plans.map(planLine))
      : plans[0]?.notes.map((note) => html("p", { class: "note" }, note)),
  ];
}

export function findingView(
  { severity, summary, location, detail, inputs = [] }: Finding,
  place?: Content,
): HTMLElement {
  return html(
    "div",
    { class: `finding ${severity}` },
    html("b", {}, { error: "Error", warning: "Warning", note: "Note" }[severity]),
    html("strong", {}, summary),
    place,
    location && html("code", { class: "location" }, location),
    detail && html("p", {}, detail),
    ...inputs.map((text) => html("p", {}, text)),
  );
}

function findingLines(plan: Plan): Content {
  return plan.findings.map((finding) =>
    findingView(finding, [
      hasManyPlans && html("code", {}, plan.name),
      finding.address && addressLink(plan, finding.address),
    ]),
  );
}

function planLine({ name, totals, notes }: Plan): HTMLElement {
  return html("p", {}, html("code", {}, name), ` ${totals} `, html("i", {}, notes.join(" ")));
}

function panel(title: string, content: Content): HTMLElement {
  return html("details", { open: "" }, html("summary", {}, title), content);
}
