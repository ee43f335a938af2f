import { escapeLine } from "@landform/diagnostics";
import type { ResourceValues, StateDocument } from "@landform/json-output";
import { hidingNote } from "@landform/plan";
import { renderResource, renderState } from "@landform/plan-view";
import type { SchemaCatalog } from "@landform/project";
import type { ViewContext } from "./view-context.js";

/** Render a state as human-readable text. */
export function stateText(document: StateDocument, schemas: SchemaCatalog, context: ViewContext): string {
  return renderState(document, options(schemas, context));
}

/** Render one object of a state. */
export function resourceText(resource: ResourceValues, schemas: SchemaCatalog, context: ViewContext): string {
  return renderResource(resource, options(schemas, context));
}

/** Say why values were hidden that Terraform and OpenTofu show. By default, not on standard output, which programs read. */
export function showHidingNote(
  { terminal, showSensitive }: ViewContext,
  secretLabels: readonly string[],
  write = terminal.err,
): void {
  const note = showSensitive ? undefined : hidingNote(secretLabels);
  if (note !== undefined) write(`\n${escapeLine(note)}\n`);
}

function options(schemas: SchemaCatalog, { terminal, dialect, showSensitive }: ViewContext) {
  return {
    dialect: dialect.name,
    style: terminal.style,
    showSensitive,
    schemaOf: ({ provider_name, mode, type }: ResourceValues) => schemas.blockNamed(provider_name, mode, type),
  };
}
