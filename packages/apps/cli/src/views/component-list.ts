import path from "node:path";
import { escapeLine } from "@landform/diagnostics";
import type { Component } from "@landform/multi-root";
import { type TreeLine, treeText } from "./tree.js";

/** Each component after those that it waits for, in rounds. `isReversed`: it waits for its dependents. Cycles come last. */
export function inRunOrder(components: readonly Component[], isReversed: boolean): readonly Component[] {
  const edges = components.flatMap(({ name, dependencies = [] }) =>
    dependencies.map((other) => (isReversed ? { from: other, to: name } : { from: name, to: other })),
  );
  const awaited = Map.groupBy(edges, ({ from }) => from);
  const ordered: Component[] = [];
  for (let left = components; left.length > 0;) {
    const waiting = new Set(left.map(({ name }) => name));
    const ready = left.filter(({ name }) => !awaited.get(name)?.some(({ to }) => waiting.has(to)));
    const round = new Set(ready.length > 0 ? ready : left);
    ordered.push(...round);
    left = left.filter((each) => !round.has(each));
  }
  return ordered;
}

/** The paths in as many columns as fit. */
export function columnsText(components: readonly Component[], width: number): string {
  const names = components.map(({ name }) => escapeLine(name));
  const columnWidth = Math.max(0, ...names.map(({ length }) => length)) + 2;
  const perLine = Math.max(1, Math.floor(width / columnWidth));
  const endsLine = (index: number): boolean => (index + 1) % perLine === 0 || index === names.length - 1;
  return names.map((name, index) => (endsLine(index) ? `${name}\n` : name.padEnd(columnWidth))).join("");
}

export function typeOf({ type, isPlain }: Component): string {
  return isPlain ? "root" : type;
}

export function tableText(components: readonly Component[], withDependencies: boolean): string {
  const width = Math.max(0, ...components.map(({ name }) => name.length));
  const line = (type: string, name: string, last: string): string =>
    `${escapeLine(`${type.padEnd(5)} ${name.padEnd(width)}  ${withDependencies ? last : ""}`.trimEnd())}\n`;
  const rows = components.map((each) => line(typeOf(each), each.name, (each.dependencies ?? []).join(", ")));
  return [line("Type", "Path", "Dependencies"), ...rows].join("");
}

export function dotText(components: readonly Component[], withDependencies: boolean): string {
  const lines = components.flatMap(({ name, dependencies = [] }) => [
    `\t${JSON.stringify(name)} ;\n`,
    ...(withDependencies ? dependencies : []).map(
      (other) => `\t${JSON.stringify(name)} -> ${JSON.stringify(other)};\n`,
    ),
  ]);
  return `digraph {\n${lines.join("")}}\n`;
}

/** The directories as a tree. */
export function directoryTreeText(components: readonly Component[]): string {
  const below = (paths: readonly (readonly string[])[]): readonly TreeLine[] =>
    [
      ...Map.groupBy(
        paths.filter(({ length }) => length > 0),
        ([first = ""]) => first,
      ),
    ].map(([label, members]) => ({
      label: escapeLine(label),
      below: below(members.map((steps) => steps.slice(1))),
    }));
  const paths = components.filter(({ name }) => name !== ".").map(({ name }) => name.split(path.posix.sep));
  return `.\n${treeText(below(paths))}`;
}

/** Each component below those that it depends on. `ordered` is in run order. Its dependents are listed only once. */
export function dependencyTreeText(ordered: readonly Component[]): string {
  const shown = new Set<string>();
  const lineOf = ({ name }: Component): TreeLine => {
    const dependents = shown.has(name) ? [] : ordered.filter(({ dependencies }) => dependencies?.includes(name));
    shown.add(name);
    return { label: escapeLine(name), below: dependents.map(lineOf) };
  };
  return `.\n${treeText(ordered.flatMap((each) => (shown.has(each.name) ? [] : lineOf(each))))}`;
}
