// Which of the sources of a value an error names. A wrong line is worse than none.
import type { InputPlace } from "@landform/diagnostics";
import { formatSelector } from "../../evaluate/selector.js";
import { type Line, partsOf, type Source } from "./source.js";

export const mostPlaces = 3;

export interface Evidence {
  /** A provider's message, which may quote the value. */
  readonly message?: string;
  /** A key was not found, so both the key and the collection may be the cause. */
  readonly isLookup?: boolean;
}

export function choosePlaces(sources: readonly Source[], { message, isLookup }: Evidence): readonly InputPlace[] {
  const written = sources.filter(({ kind }) => kind === "written");
  const certain = (kind: Source["kind"]) => sources.filter((each) => each.kind === kind && !each.isDoubtful);
  const absent = certain("misspelt").length > 0 ? certain("misspelt") : certain("missing");
  // The trace stops at the whole of a secret, which is certain if there is nothing else.
  const isSoleSecret = sources.length === 1 && written[0]?.isSecret === true;
  const isSure = isSoleSecret || sources.every((each) => each.kind !== "written" || !each.isDoubtful);
  const defaults = certain("unset").filter(({ isDefault }) => isDefault);
  const candidates = [
    quotedIn(message, written, (text) => `(["'(]|got:? |: )${text}(["')]|[,.]?(\\s|$))`),
    written.length > 0 && isSure ? [...(isLookup ? absent : []), ...written, ...defaults] : [],
    quotedIn(message, written, (text) => `(["'(]|got:? )${text}[-_]`),
    written.length === 0 || isLookup ? absent : [],
    sources.every(({ kind }) => kind === "unset") ? certain("unset") : [],
  ];
  const named = candidates.map(placesOf).find(({ length }) => length > 0 && length <= mostPlaces);
  return named ?? lastCommonLine(written.length > 0 ? written : sources);
}

/** The scalars that `message` quotes, if they all have one text. */
function quotedIn(
  message: string | undefined,
  sources: readonly Source[],
  patternOf: (escaped: string) => string,
): readonly Source[] {
  if (message === undefined) return [];
  const quoted = sources.flatMap(scalarsOf).filter(({ tree }) => {
    const text = tree?.text;
    return text && message.includes(text) && new RegExp(patternOf(RegExp.escape(text))).test(message);
  });
  return new Set(quoted.map(({ tree }) => tree?.text)).size === 1 ? quoted : [];
}

function scalarsOf(source: Source): readonly Source[] {
  if (source.isSecret) return [];
  return source.tree?.kind === "scalar" ? [source] : partsOf(source).flatMap(scalarsOf);
}

/** None if one of `sources` cannot be named. */
function placesOf(sources: readonly Source[]): readonly InputPlace[] {
  const places = new Map<string, InputPlace>();
  for (const { kind, place, path, name, isSecret } of sources) {
    if (place === undefined) return [];
    const where = "source" in place ? place : { filename: place.filename, line: place.line };
    // `-var` and `TF_VAR_` have the variable's name already.
    const isNamed = !isSecret && path !== undefined && path.length > ("source" in place ? 1 : 0);
    const described: InputPlace =
      isSecret && kind !== "unset"
        ? { kind: "written", ...where }
        : {
            kind,
            ...where,
            ...(isNamed && { path: formatSelector(path).replace(/^\./, "") }),
            ...(name !== undefined && { name }),
          };
    places.getOrInsert(JSON.stringify([where, described.name]), described);
  }
  return [...places.values()];
}

/** The last of the user's lines that all of `sources` pass. */
function lastCommonLine(sources: readonly Source[]): readonly InputPlace[] {
  const passes = ({ trail }: Source, { filename, line }: Line) =>
    trail.some((each) => each.filename === filename && each.line === line);
  const common = sources[0]?.trail.findLast((line) => sources.every((source) => passes(source, line)));
  return common ? [{ kind: "through", ...common }] : [];
}
