/** The line of a template behind a line of its result. */
export interface TemplateLine {
  readonly line: number;
  /** Its text without the interpolations. */
  readonly literal: string;
  /** No other line can have given the result, and no directive decides whether it appears. */
  readonly isCertain: boolean;
}

/** Undefined if the rendered line comes wholly from a value. Lines count from 1. */
export function templateLineOf(template: string, rendered: string, line: number): TemplateLine | undefined {
  const results = rendered.split("\n");
  const result = results[line - 1] ?? "";
  const sources = template.split("\n");
  let depth = 0;
  const candidates = sources.flatMap((source, at): TemplateLine | readonly [] => {
    depth += source.match(/%\{~?\s*(?:if|for)\b/g)?.length ?? 0;
    const isCertain = depth === 0;
    depth -= source.match(/%\{~?\s*end(?:if|for)\b/g)?.length ?? 0;
    const fragments = fragmentsOf(source);
    return fits(fragments, result.trim()) ? { line: at + 1, literal: fragments.join(" "), isCertain } : [];
  });
  const inPlace = sources.length === results.length && candidates.find((each) => each.line === line);
  // Equal lines, such as `enabled: true`, are told apart by the lines above them.
  const fitAbove = (candidate: TemplateLine): number =>
    [1, 2, 3].filter((distance) =>
      fits(fragmentsOf(sources[candidate.line - 1 - distance] ?? ""), results[line - 1 - distance]?.trim() ?? ""),
    ).length;
  const [best, rival] = candidates.sort((a, b) => b.literal.length - a.literal.length || fitAbove(b) - fitAbove(a));
  return inPlace || (best && { ...best, isCertain: best.isCertain && rival === undefined });
}

/** The literal parts of a template's line. */
function fragmentsOf(source: string): readonly string[] {
  return source.trim().split(/[$%]\{[^}]*\}/);
}

/** Whether `text` is `fragments` with anything between them. */
function fits(fragments: readonly string[], text: string): boolean {
  if (fragments.length === 1) return fragments[0] === text;
  let end = 0;
  const follows = (fragment: string): boolean => {
    const start = text.indexOf(fragment, end);
    end = start + fragment.length;
    return start >= 0;
  };
  return fragments.join("") !== "" && text.startsWith(fragments[0] ?? "") && fragments.every(follows);
}
