/** What an entry costs besides its text, in characters. */
const entryOverhead = 100;

/**
 * A cache for what is computed from a text and a `variant` alone. Validation, the plan and each instance of a module parse the
 * same files. The cache starts anew once its texts exceed `capacity` characters.
 */
export function createTextCache<Result extends object>(
  capacity = 2_000_000,
): (text: string, variant: string, compute: () => Result) => Result {
  const entries = new Map<string, { readonly variant: string; readonly result: Result }>();
  let size = 0;
  return (text, variant, compute) => {
    const known = entries.get(text);
    if (known?.variant === variant) return known.result;
    const result = compute();
    if (size > capacity) {
      entries.clear();
      size = 0;
    }
    size += text.length + entryOverhead;
    entries.set(text, { variant, result });
    return result;
  };
}
