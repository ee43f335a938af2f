import { counted, formatCount } from "./counts.js";
import { type Content, html, svg } from "./dom.js";
import { groupBy, hashOf, type Plan } from "./model.js";

interface Column {
  readonly title: string;
  readonly blocks: readonly string[];
}

/** Where a block is drawn, in pixels. */
interface BlockPosition {
  readonly column: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

const box = { height: 44, gapX: 36, gapY: 8, top: 22, padding: 9, characterWidth: 7, maxCharacters: 40 };
const maxInColumn = 7;
const maxLevels = 4;

/** Draws a block between what it depends on and what depends on it. */
export function graphSection(plan: Plan, own: string): Content {
  const dependencies = (plan.edgesFrom.get(own) ?? []).map((edge) => edge.target);
  const levels = dependentLevels(plan, own);
  if (dependencies.length + levels.length === 0) return false;
  const reached = levels.flat();
  const changing = reached.filter((block) => plan.changesOf.has(block)).length;
  const caption =
    reached.length === 0
      ? "nothing depends on it"
      : `reaches ${counted(reached.length, "block")}, ${formatCount(changing)} with changes`;
  const columns = [
    { title: "Depends on", blocks: dependencies },
    { title: "This block", blocks: [own] },
    ...levels.slice(0, maxLevels).map((blocks, index) => ({ title: index === 0 ? "Used by" : "Then by", blocks })),
  ].filter((column) => column.blocks.length > 0);
  const further = levels.slice(maxLevels).flat().length;
  return html(
    "section",
    {},
    html("h3", {}, "Dependencies", html("span", {}, caption)),
    html("div", { class: "graph" }, picture(plan, columns, own)),
    further > 0 && html("p", { class: "muted" }, `Not drawn: ${counted(further, "block")} further away.`),
  );
}

/** The blocks that depend on `block`, by their distance from it. */
function dependentLevels(plan: Plan, block: string): readonly (readonly string[])[] {
  const seen = new Set([block]);
  const levels: string[][] = [];
  for (let level = [block]; level.length > 0;) {
    const dependents = level.flatMap((each) => plan.edgesTo.get(each) ?? []).map((edge) => edge.block);
    level = dependents.filter((each) => !seen.has(each) && seen.add(each));
    if (level.length > 0) levels.push(level);
  }
  return levels;
}

function picture(plan: Plan, columns: readonly Column[], own: string): SVGElement {
  const rowCount = Math.min(maxInColumn, Math.max(...columns.map((column) => column.blocks.length)));
  const pitch = box.height + box.gapY;
  const places = new Map<string, BlockPosition>();
  let right = 2 - box.gapX;
  const labels = columns.map(({ title, blocks }, column) => {
    const changedFirst = blocks.toSorted((a, b) => Number(plan.changesOf.has(b)) - Number(plan.changesOf.has(a)));
    const drawn = blocks.length > maxInColumn ? changedFirst.slice(0, maxInColumn - 1) : changedFirst;
    const characters = Math.max(...drawn.flatMap((block) => blockLabels(plan, block)).map((label) => label.length));
    const [x, width] = [right + box.gapX, characters * box.characterWidth + 2 * box.padding];
    right = x + width;
    const top = box.top + ((rowCount - Math.min(rowCount, blocks.length)) * pitch) / 2;
    for (const [row, block] of drawn.entries()) places.set(block, { column, width, x, y: top + row * pitch });
    const more = `and ${formatCount(blocks.length - drawn.length)} more`;
    return [
      svg("text", { class: "small", x, y: 12 }, title),
      drawn.length < blocks.length &&
        svg("text", { class: "small", x: x + 10, y: top + drawn.length * pitch + 18 }, more),
    ];
  });
  const edges = [...places].map(([block, to]) =>
    plan.edgesFrom.get(block)?.map(({ target }) => {
      const from = places.get(target);
      return from?.column === to.column - 1 && curve(from, to);
    }),
  );
  const nodes = [...places].map(([block, place]) => blockNode(plan, block, place, block === own));
  const width = right + 2;
  const height = box.top + rowCount * pitch - box.gapY + 2;
  const drawing = svg("svg", { viewBox: `0 0 ${width} ${height}`, width }, labels, edges, nodes);
  drawing.style.minWidth = `${width * 0.8}px`;
  return drawing;
}

function curve(from: BlockPosition, to: BlockPosition): SVGElement {
  const [x1, y1, x2, y2] = [from.x + from.width, from.y + box.height / 2, to.x, to.y + box.height / 2];
  const middle = (x1 + x2) / 2;
  return svg("path", { d: `M ${x1} ${y1} C ${middle} ${y1} ${middle} ${y2} ${x2} ${y2}` });
}

function blockNode(plan: Plan, block: string, { x, y, width }: BlockPosition, isOwn: boolean): SVGElement {
  const change = plan.changesOf.get(block)?.[0];
  const [name, status] = blockLabels(plan, block);
  const classes = ["node", change?.kind ?? "unchanged", isOwn ? "own" : ""].join(" ");
  return svg(
    change ? "a" : "g",
    { class: classes, ...(change && { href: hashOf(change) }) },
    svg("title", {}, `${block}: ${blockStatus(plan, block)}`),
    svg("rect", { x, y, width, height: box.height, rx: 6 }),
    svg("text", { class: "code", x: x + box.padding, y: y + 18 }, name),
    svg("text", { class: "small", x: x + box.padding, y: y + 35 }, status),
  );
}

/** The two lines of a node: its name, and its changes with its module. */
function blockLabels(plan: Plan, block: string): readonly string[] {
  const name = block.replace(/^(module\.[^.]+\.)+/, "");
  const module = block.slice(0, -name.length).replaceAll("module.", "").slice(0, -1);
  const half = box.maxCharacters / 2;
  return [name, [blockStatus(plan, block), module].filter(Boolean).join(" · ")].map((label) =>
    label.length > box.maxCharacters ? `${label.slice(0, half - 1)}…${label.slice(-half)}` : label,
  );
}

function blockStatus(plan: Plan, block: string): string {
  const byKind = groupBy(plan.changesOf.get(block) ?? [], (change) => change.kind);
  return [...byKind].map(([kind, all]) => `${kind} ${formatCount(all.length)}`).join(", ") || "no change";
}
