import { type Dialect, dialectNamed, nameOf, withFeatures } from "@landform/dialect";
import { type ChooseDialectOptions, chooseDialect } from "./choose-dialect.js";

export type DetectDialectOptions = Pick<ChooseDialectOptions, "asked" | "program" | "directory" | "env">;

/**
 * The dialect for a directory by the rules of `chooseDialect`, from local files alone. If a committed file is at fault,
 * `unknownName` says what is wrong with it.
 */
export async function detectDialect(
  options: DetectDialectOptions,
): Promise<Dialect | { readonly unknownName: string }> {
  const {
    dialect,
    diagnostics: [problem],
  } = await chooseDialect(options);
  if (problem !== undefined) return { unknownName: (options.asked ?? options.env.LANDFORM_DIALECT) || problem.detail };
  const named = withFeatures(dialectNamed(nameOf(dialect)) ?? dialect, dialect.features);
  return dialect.isUnpinned === true ? { ...named, isUnpinned: true } : named;
}
