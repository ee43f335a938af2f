import { html } from "hono/html";
import { type InputRecord, readInputRecord } from "../../runs/inputs/input-record.js";
import { hiddenVariablesWarning } from "../../runs/inputs/record-inputs.js";
import { type Html, notice } from "../layout.js";
import type { RunPageRequest } from "../workspace-frame.js";
import { sameFiles } from "./changed-files-page.js";
import { changesSection } from "./changes-section.js";
import { variableTable } from "./variable-table.js";

type Parts = Record<"warning" | "changes" | "section", Html | false>;

/** The parts of a run's page about its inputs. Each is false if there is nothing that the visitor may see. */
export async function inputsOfPage(request: RunPageRequest): Promise<Parts> {
  const record = await readInputRecord(request.database, request.run.id);
  const warning = record && hiddenVariablesWarning(record);
  return {
    warning: warning !== undefined && notice("attention", warning),
    changes: await changesSection(request, record),
    section: await section(request, record),
  };
}

async function section(request: RunPageRequest, record: InputRecord | undefined): Promise<Html | false> {
  const files = record?.approved?.configurationId === request.run.configurationId && sameFiles;
  const variables = await variableTable(request, record);
  return (files || variables) && html`<section id="inputs"><h2>Inputs</h2>${files}${variables}</section>`;
}
