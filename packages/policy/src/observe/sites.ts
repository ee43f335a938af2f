import type { SourceRange } from "@landform/diagnostics";
import type { UserFiles } from "@landform/typescript";

/** A place in a policy's code. */
export interface Site {
  /** The same in each copy of the files. It includes the caller, because a helper serves several rules. */
  readonly key: string;
  readonly range: SourceRange | undefined;
}

/** The place in `files` that is running. */
export function currentSite(files: UserFiles): Site {
  const frames = (new Error().stack ?? "").split("\n").filter((frame) => files.linesIn(frame).length > 0);
  const [line] = files.linesIn(frames[0] ?? "");
  return { key: frames.slice(0, 2).join(), range: line?.file.rangeOfLine(line.line) };
}
