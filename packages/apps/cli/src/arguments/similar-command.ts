/** The one of `names` that `given` is most likely a misspelling of. Of equally likely ones, the first. */
export function similarCommand(given: string, names: readonly string[]): string | undefined {
  return (
    names.find((name) => Math.max(given.length, name.length) > 2 && isWithin(1, given, name)) ??
    names.find((name) => allowsTwoEdits(given, name) && isWithin(2, given, name))
  );
}

/** Two edits turn a short word into an unrelated one, such as `help` into `hcl`, unless they only shorten it. */
function allowsTwoEdits(given: string, name: string): boolean {
  const isLong = Math.max(given.length, name.length) > 4;
  return given[0] === name[0] && (isLong || Math.abs(given.length - name.length) === 2);
}

/** An edit adds, drops or replaces a letter, or swaps two neighbours. */
function isWithin(edits: number, a: string, b: string): boolean {
  if (a === "" || b === "") return a.length + b.length <= edits;
  if (a[0] === b[0]) return isWithin(edits, a.slice(1), b.slice(1));
  if (edits === 0) return false;
  const afterEdit = (ofA: number, ofB: number): boolean => isWithin(edits - 1, a.slice(ofA), b.slice(ofB));
  return afterEdit(1, 0) || afterEdit(0, 1) || afterEdit(1, 1) || (a[0] === b[1] && a[1] === b[0] && afterEdit(2, 2));
}
