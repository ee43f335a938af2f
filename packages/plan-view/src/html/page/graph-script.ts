/** Draws a change's block between what it depends on and what depends on it. */
export const graphScript = `
const box = { height: 44, gapX: 36, gapY: 8, top: 22, padding: 9, characterWidth: 7, mostCharacters: 40 };
const mostInColumn = 7;
const mostLevels = 4;

// The blocks that depend on the block, by their distance from it.
function reachedLevels(plan, block) {
  const seen = new Set([block]);
  const levels = [];
  for (let level = [block]; level.length > 0; ) {
    const dependents = level.flatMap((each) => plan.edgesTo.get(each) ?? []).map((edge) => edge.block);
    level = dependents.filter((each) => !seen.has(each) && seen.add(each));
    if (level.length > 0) levels.push(level);
  }
  return levels;
}

function graphSection(change) {
  const plan = plans[change.plan];
  const needs = (plan.edgesFrom.get(change.block) ?? []).map((edge) => edge.target);
  const levels = reachedLevels(plan, change.block);
  if (needs.length + levels.length === 0) return false;
  const reached = levels.flat();
  const changing = reached.filter((block) => plan.changesOf.has(block)).length;
  const caption = reached.length === 0
    ? "nothing depends on it"
    : "reaches " + counted(reached.length, "block") + ", " + formatCount(changing) + " with changes";
  const columns = [
    { title: "Depends on", blocks: needs },
    { title: "This block", blocks: [change.block] },
    ...levels.slice(0, mostLevels).map((blocks, index) => ({ title: index === 0 ? "Used by" : "Then by", blocks })),
  ].filter((column) => column.blocks.length > 0);
  const further = levels.slice(mostLevels).flat().length;
  return html("section", {},
    html("h3", {}, "Dependencies", html("span", {}, caption)),
    html("div", { class: "graph" }, picture(plan, columns, change.block)),
    further > 0 && html("p", { class: "muted" }, "Not drawn: " + counted(further, "block") + " further away."));
}

function picture(plan, columns, own) {
  const rowCount = Math.min(mostInColumn, Math.max(...columns.map((column) => column.blocks.length)));
  const pitch = box.height + box.gapY;
  const places = new Map();
  let right = 2 - box.gapX;
  const labels = columns.map(({ title, blocks }, column) => {
    const changedFirst = blocks.toSorted((a, b) => plan.changesOf.has(b) - plan.changesOf.has(a));
    const drawn = blocks.length > mostInColumn ? changedFirst.slice(0, mostInColumn - 1) : changedFirst;
    const characters = Math.max(...drawn.flatMap((block) => blockLabels(plan, block)).map((label) => label.length));
    const [x, width] = [right + box.gapX, characters * box.characterWidth + 2 * box.padding];
    right = x + width;
    const top = box.top + ((rowCount - Math.min(rowCount, blocks.length)) * pitch) / 2;
    drawn.forEach((block, row) => places.set(block, { column, width, x, y: top + row * pitch }));
    const more = "and " + formatCount(blocks.length - drawn.length) + " more";
    return [
      svg("text", { class: "small", x, y: 12 }, title),
      drawn.length < blocks.length && svg("text", { class: "small", x: x + 10, y: top + drawn.length * pitch + 18 }, more),
    ];
  });
  const edges = [...places].flatMap(([block, to]) =>
    (plan.edgesFrom.get(block) ?? [])
      .map((edge) => places.get(edge.target))
      .filter((from) => from?.column === to.column - 1)
      .map((from) => curve(from, to)));
  const nodes = [...places].map(([block, place]) => blockNode(plan, block, place, block === own));
  const width = right + 2;
  const height = box.top + rowCount * pitch - box.gapY + 2;
  const drawing = svg("svg", { viewBox: [0, 0, width, height].join(" "), width }, labels, edges, nodes);
  drawing.style.minWidth = width * 0.8 + "px";
  return drawing;
}

function curve(from, to) {
  const [x1, y1, x2, y2] = [from.x + from.width, from.y + box.height / 2, to.x, to.y + box.height / 2];
  const middle = (x1 + x2) / 2;
  return svg("path", { d: ["M", x1, y1, "C", middle, y1, middle, y2, x2, y2].join(" ") });
}

function blockStatus(plan, block) {
  const byKind = groupBy(plan.changesOf.get(block) ?? [], (change) => change.kind);
  return [...byKind].map(([kind, all]) => kind + " " + formatCount(all.length)).join(", ") || "no change";
}

// The two lines of a node: its name, and its changes with its module.
function blockLabels(plan, block) {
  const name = block.replace(/^(module[.][^.]+[.])+/, "");
  const module = block.slice(0, -name.length).replaceAll("module.", "").slice(0, -1);
  const half = box.mostCharacters / 2;
  return [name, [blockStatus(plan, block), module].filter(Boolean).join(" · ")].map((label) =>
    label.length > box.mostCharacters ? label.slice(0, half - 1) + "…" + label.slice(-half) : label);
}

function blockNode(plan, block, { x, y, width }, isOwn) {
  const changes = plan.changesOf.get(block) ?? [];
  const [name, status] = blockLabels(plan, block);
  const classes = ["node", changes[0]?.kind ?? "unchanged", isOwn ? "own" : ""].join(" ");
  return svg(changes.length > 0 ? "a" : "g", { class: classes, ...(changes.length > 0 && { href: hashOf(changes[0]) }) },
    svg("title", {}, block + ": " + blockStatus(plan, block)),
    svg("rect", { x, y, width, height: box.height, rx: 6 }),
    svg("text", { class: "code", x: x + box.padding, y: y + 18 }, name),
    svg("text", { class: "small", x: x + box.padding, y: y + 35 }, status));
}
`;
