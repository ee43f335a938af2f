import path from "node:path";
import { splitSubdirectory } from "@landform/addrs";
import { stringValue } from "@landform/cty";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Block, evaluate, formatValue, parseConfig } from "@landform/hcl";
import { withSlashes } from "@landform/system";
import { unitError } from "./section.js";
import { localSource, type StackComponent } from "./stack-file.js";

/**
 * Rewrite the relative sources in a template's file that have `update_source_with_cas = true`. They are written
 * relative to the template, and must name the same directory from the copy. Undefined if the file has no such argument.
 */
export function withCatalogSources(content: Buffer, component: StackComponent): string | Diagnostic | undefined {
  if (!content.includes("update_source_with_cas")) return undefined;
  const { value: body } = parseConfig(content, "");
  const blocks = body.blocks
    .flatMap(withInjectedBlocks)
    .filter((each) => constantIn(each, "update_source_with_cas")?.raw === true);
  const startOfSource = (block: Block): number => constantIn(block, "source")?.range.start.byte ?? 0;
  let text = "";
  let end = 0;
  for (const block of blocks.toSorted((a, b) => startOfSource(a) - startOfSource(b))) {
    const source = constantIn(block, "source");
    if (typeof source?.raw !== "string") {
      const detail = `A "${block.type}" block of its source has update_source_with_cas, and so needs a constant "source".`;
      return unitError(`Failed to generate the ${component.kind} "${component.name}"`, detail, component.range);
    }
    if (!/^\.\.?(?:\/|$)/.test(source.raw)) continue;
    text += content.toString("utf8", end, source.range.start.byte);
    text += formatValue(
      stringValue(sourceFromCopy(source.raw, component, !body.blocks.some((each) => each === block))),
    );
    end = source.range.end.byte;
  }
  return text + content.toString("utf8", end);
}

/** A block, and the `unit` and `stack` blocks that its `autoinclude` injects into a nested stack, at any depth. */
function withInjectedBlocks(block: Block): readonly Block[] {
  const { type, body } = block;
  const inner = body.kind === "native" && (type === "stack" || type === "autoinclude") ? body.blocks : [];
  return [block, ...inner.flatMap(withInjectedBlocks)];
}

function constantIn({ body }: Block, name: string) {
  const expression = body.kind === "native" ? body.attributes.get(name)?.expression : undefined;
  const value = expression && evaluate(expression, undefined, new DiagnosticList());
  return expression && value?.kind === "known" ? { raw: value.raw, range: expression.range } : undefined;
}

/** An injected block ends up in another directory than the copy, so its local source becomes absolute. */
function sourceFromCopy(written: string, component: StackComponent, isInjected: boolean): string {
  const { address, subdirectory } = splitSubdirectory(written);
  const { package: catalog } = component;
  if (catalog.kind === "local") {
    const absolute = path.resolve(localSource(component) ?? "", address);
    const top = isInjected ? absolute : path.relative(component.directory, absolute);
    return subdirectory === "" ? withSlashes(top) : `${withSlashes(top)}//${subdirectory}`;
  }
  const inCatalog = path.posix.join(component.subdirectory, address, subdirectory);
  if (catalog.kind === "remote") return catalog.address.replace(/\?|$/, (query) => `//${inCatalog}${query}`);
  const host = catalog.address.split("/").length > 3 ? "" : "/";
  return `tfr://${host}${catalog.address}//${inCatalog}${catalog.version ? `?version=${catalog.version}` : ""}`;
}
