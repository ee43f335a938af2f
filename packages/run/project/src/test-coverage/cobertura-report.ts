import { escapeControls } from "@landform/diagnostics";
import { landformVersion } from "@landform/system";
import {
  type Coverage,
  type CoveredLine,
  type CoveredPart,
  countParts,
  linesOf,
  type PartCount,
  partsBy,
} from "./coverage.js";

export interface CoberturaOptions {
  /** The directory at which the paths of `nameOf` start. */
  readonly source: string;
  readonly nameOf: (file: string) => string;
  readonly time: Date;
}

/** The coverage as Cobertura's XML, with a package for each directory and a class for each file. */
export function coberturaReport({ parts }: Coverage, { source, nameOf, time }: CoberturaOptions): string {
  const lines = countParts(linesIn(parts));
  const branches = countParts(parts);
  const packages = Array.from(
    partsBy(parts, ({ directory }) => directory),
    ([directory, ofDirectory]) => [
      `    <package name="${escaped(nameOf(directory))}" ${rates(ofDirectory)}>`,
      "      <classes>",
      ...[...byFile(ofDirectory)].flatMap(([file, ofFile]) => classElement(nameOf(file), ofFile)),
      "      </classes>",
      "    </package>",
    ],
  );
  const totals = `lines-covered="${lines.reached}" lines-valid="${lines.total}" branches-covered="${branches.reached}" branches-valid="${branches.total}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<coverage ${rates(parts)} ${totals} version="${landformVersion}" timestamp="${time.getTime()}">`,
    `  <sources><source>${escaped(source)}</source></sources>`,
    "  <packages>",
    ...packages.flat(),
    "  </packages>",
    "</coverage>\n",
  ].join("\n");
}

function classElement(file: string, parts: readonly CoveredPart[]): readonly string[] {
  return [
    `        <class name="${escaped(file)}" filename="${escaped(file)}" ${rates(parts)}>`,
    "          <methods/>",
    "          <lines>",
    ...linesOf(parts).map(lineElement),
    "          </lines>",
    "        </class>",
  ];
}

function lineElement({ line, isReached, parts }: CoveredLine): string {
  const { reached, total } = countParts(parts);
  const conditions = `${Math.floor((100 * reached) / total)}% (${reached}/${total})`;
  return `            <line number="${line}" hits="${Number(isReached)}" branch="true" condition-coverage="${conditions}"/>`;
}

function byFile(parts: readonly CoveredPart[]): ReadonlyMap<string, readonly CoveredPart[]> {
  return partsBy(parts, ({ range }) => range.filename);
}

function linesIn(parts: readonly CoveredPart[]): readonly CoveredLine[] {
  return [...byFile(parts).values()].flatMap(linesOf);
}

function rates(parts: readonly CoveredPart[]): string {
  return `line-rate="${rate(countParts(linesIn(parts)))}" branch-rate="${rate(countParts(parts))}" complexity="0"`;
}

function rate({ reached, total }: PartCount): number {
  return total === 0 ? 1 : Math.floor((10_000 * reached) / total) / 10_000;
}

function escaped(text: string): string {
  return escapeControls(text).replaceAll(/[&<>"\t\r\n]/g, (character) => `&#${character.charCodeAt(0)};`);
}
