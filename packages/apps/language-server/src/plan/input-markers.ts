import { readFile } from "node:fs/promises";
import path from "node:path";
import { type Diagnostic, describePlace, placesOf } from "@landform/diagnostics";
import { withSlashes } from "@landform/system";
import { DiagnosticSeverity, type Diagnostic as Marker, Range } from "vscode-languageserver";
import { type Document, uriOf } from "../workspace/document.js";

/** An error of a plan, at a line that gave the value. */
export interface InputMarker {
  readonly file: string;
  /** The line as it was planned. */
  readonly text: string;
  readonly marker: Marker;
}

export async function inputMarkers(errors: readonly Diagnostic[]): Promise<readonly InputMarker[]> {
  const found = new Map<string, InputMarker>();
  const files = new Map<string, readonly string[]>();
  for (const error of errors) {
    for (const place of placesOf(error)) {
      if (place.filename === undefined || place.line === undefined) continue;
      const [file, line] = [wholePath(place.filename), place.line - 1];
      const lines = files.get(file) ?? linesOf(await readFile(file, "utf8").catch(() => ""));
      files.set(file, lines);
      const text = lines[line];
      if (!text) continue;
      const marker: Marker = {
        range: Range.create(line, text.length - text.trimStart().length, line, text.length),
        severity: DiagnosticSeverity.Error,
        source: "landform plan",
        message: [[error.summary, error.detail].filter(Boolean).join(": "), describePlace(place)]
          .filter(Boolean)
          .join("\n\n"),
        relatedInformation: failingLine(error),
      };
      found.set(JSON.stringify([file, marker]), { file, text, marker });
    }
  }
  return [...found.values()];
}

/** A line that has been edited or moved since the plan loses its marker, which could now blame another value. */
export function markersIn(document: Document, markers: readonly InputMarker[]): readonly Marker[] {
  const own = markers.filter(({ file }) => file === document.file.path);
  const lines = own.length === 0 ? [] : linesOf(document.text());
  return own.filter(({ text, marker }) => lines[marker.range.start.line] === text).map(({ marker }) => marker);
}

function failingLine({ subject }: Diagnostic): NonNullable<Marker["relatedInformation"]> {
  if (subject === undefined) return [];
  const range = Range.create(subject.start.line - 1, 0, subject.start.line - 1, 0);
  return [{ location: { uri: uriOf(wholePath(subject.filename)), range }, message: "The plan fails here" }];
}

function wholePath(file: string): string {
  return withSlashes(path.resolve(file));
}

function linesOf(text: string): readonly string[] {
  return text.replace(/^\uFEFF/, "").split(/\r?\n/);
}
