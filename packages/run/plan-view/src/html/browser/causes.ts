import type { CauseStep } from "../../review/cause-step.js";
import { type Content, html } from "./dom.js";
import { addressLink } from "./links.js";
import type { Plan } from "./model.js";

/** Why a change is planned. The first cause and the decisive ones start expanded. */
export function causesSection(plan: Plan, causes: readonly CauseStep[]): Content {
  const causeView = ({ text, steps, isDecisive }: CauseStep, index: number): HTMLElement => {
    const style = { class: isDecisive ? "decisive" : "" };
    if (steps === undefined) return html("p", style, text);
    return html(
      "details",
      isDecisive || index === 0 ? { open: "" } : {},
      html("summary", style, text),
      stepList(plan, steps),
    );
  };
  return causes.length > 0 && html("section", { class: "causes" }, html("h3", {}, "Why"), causes.map(causeView));
}

function stepList(plan: Plan, steps: readonly CauseStep[]): HTMLElement {
  const items = steps.map((step) => stepView(plan, step));
  return html("ul", {}, items);
}

/** A value and the line that defines it share a row. */
function stepView(plan: Plan, step: CauseStep): HTMLElement {
  const { text, address, steps = [] } = step;
  if (step.isData) return html("li", {}, html("code", { class: "source" }, step.location), ` ${text}`);
  const source = [step, steps[0]].find((each) => each?.location);
  const below = steps.filter((each) => each !== source);
  const name = address ? [addressLink(plan, address), text.slice(address.length)] : text;
  const row = html(
    "div",
    { class: "step" },
    source !== step && html("span", {}, name),
    source?.text && html("code", { class: "source" }, source.text),
    source && html("code", { class: "location" }, source.location),
  );
  return html("li", {}, row, below.length > 0 && stepList(plan, below));
}
