/**
 * Compare the `faults` of one seed or case with an oracle's list of exceptions. Each fault must be listed for that case, and
 * each entry for that case must have its fault. A listed case therefore fails once it passes, and hides no other fault.
 *
 * @param {readonly { cases: readonly (number | string)[], fault: RegExp, reason: string }[]} exceptions
 * @param {number | string} id
 * @param {readonly string[]} faults
 * @returns {{ verdict: "passes" | "listed" | "fails", lines: string[] }}
 */
export function compareWithList(exceptions, id, faults) {
  const entries = exceptions.filter(({ cases }) => cases.includes(id));
  const unlisted = faults.filter((text) => !entries.some(({ fault }) => fault.test(text)));
  const outdated = entries.filter(({ fault }) => !faults.some((text) => fault.test(text)));
  const problems = [
    ...new Set(unlisted),
    ...outdated.map(({ fault }) => `it no longer has the fault ${fault}, so take it off the list`),
  ];
  if (problems.length > 0) return { verdict: "fails", lines: problems.map((text) => `${id}: ${text}`) };
  const lines = [...new Set(entries.map(({ reason }) => `${id} listed: ${reason}`))];
  return { verdict: entries.length > 0 ? "listed" : "passes", lines };
}
