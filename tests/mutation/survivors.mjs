/** Stryker counts a mutant that makes a test hang as caught. One that breaks the test runner counts neither way. */
export const isCaught = ({ status }) => status === "Killed" || status === "Timeout";
export const isMissed = ({ status }) => status === "Survived" || status === "NoCoverage";

/** Lines and columns count from 1. */
export function textAt(source, { start, end }) {
  const lines = source.split("\n").slice(start.line - 1, end.line);
  lines.push(lines.pop().slice(0, end.column - 1));
  return lines.join("\n").slice(start.column - 1);
}

const oneLine = (code) => code.replace(/\s+/g, " ").replace(/(?<=^.{100}).+/, "...");

export function printSurvivor({ file, location, status, original, replacement }) {
  const note = status === "NoCoverage" ? " (no test runs this)" : "";
  console.log(`${file}:${location.start.line}${note}\n  - ${oneLine(original)}\n  + ${oneLine(replacement)}`);
}
