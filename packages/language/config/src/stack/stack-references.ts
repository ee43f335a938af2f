import type { Diagnostic, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import { type Body, didYouMean, type Expression, type Traversal, traversalsIn, walkExpressions } from "@landform/hcl";
import type { ProviderBlock } from "../decode/decode-provider.js";

/** Report the references that have no meaning in a Stack, or that landform refuses. The engine checks the others. */
export function checkReferences(
  expressions: readonly Expression[],
  components: ReadonlyMap<string, unknown>,
  diags: DiagnosticSink,
): void {
  for (const traversal of expressions.flatMap((expression) => traversalsIn(expression))) {
    const { root, range: subject } = traversal;
    const name = nameIn(traversal);
    if (root === "provider") diags.add(providerAsValue(subject));
    else if (root === "module" || (root === "component" && name === undefined)) {
      const detail = `Write component.${name ?? "NAME"} to refer to a component.`;
      diags.add({ severity: "error", summary: "Invalid reference", detail, subject });
    } else if (root === "component" && name !== undefined && !components.has(name)) {
      const detail = `This Stack has no component block named "${name}".${didYouMean(name, components.keys())}`;
      diags.add({ severity: "error", summary: "Reference to undeclared component", detail, subject });
    }
  }
}

const swappedNames = new Map([
  ["component", "module"],
  ["module", "component"],
]);

/**
 * Turn `component.NAME` into `module.NAME`, in place, so that all ranges stay. The two names are swapped everywhere,
 * which keeps a `for` variable named `module` from hiding a component.
 */
export function renameReferences(expressions: readonly Expression[]): void {
  const swapped = (name: string): string => swappedNames.get(name) ?? name;
  for (const expression of expressions) {
    walkExpressions(expression, (node) => {
      if (node.kind === "traversal") Object.assign(node.traversal, { root: swapped(node.traversal.root) });
      if (node.kind !== "for") return;
      const { keyName, valueName } = node;
      Object.assign(node, { valueName: swapped(valueName) }, keyName && { keyName: swapped(keyName) });
    });
  }
}

/** The name after the root, as in `local.NAME`. */
export function nameIn({ steps: [first] }: Traversal): string | undefined {
  return first?.kind === "attribute" ? first.name : undefined;
}

export function expressionsOfProvider({ forEach, body }: ProviderBlock): readonly Expression[] {
  return [...(forEach ? [forEach] : []), ...expressionsIn(body)];
}

/** The provider's schema is not known yet, so a body of JSON counts as one value. */
function expressionsIn(body: Body): readonly Expression[] {
  if (body.kind === "json") return [{ kind: "json", json: body.node, range: body.range }];
  if (body.kind !== "native") return [];
  const own = [...body.attributes.values()].map(({ expression }) => expression);
  return [...own, ...body.blocks.flatMap((block) => expressionsIn(block.body))];
}

export function providerAsValue(subject: SourceRange): Diagnostic {
  const detail =
    'landform does not pass a provider through a variable, a local value or another expression. Name it directly in the component\'s "providers", as in aws = provider.aws.main or aws = provider.aws.regional[each.key].';
  return { severity: "error", summary: "Providers as values are not supported", detail, subject };
}
