import { awsNameOf, report, types } from "../slow-cloud/catalog.mjs";
import { chanceOf } from "../slow-cloud/cloud.mjs";

/**
 * 200 to 900 objects in blocks of 6 to 30 of the simulated cloud's types. A few types have most of the objects, a block
 * depends on up to two earlier ones, and in one state of three a data source waits for a block.
 */
export function randomState(seed) {
  let draws = 0;
  const chance = () => chanceOf(`${seed} ${draws++}`);
  const between = (least, most) => least + Math.floor(chance() * (most - least + 1));
  const anyOf = (items) => items[between(0, items.length - 1)];
  const weighted = Object.keys(types)
    .filter((type) => type !== "manifest")
    .map((type) => ({ type, order: chance(), weight: chance() ** 3 }))
    .sort((a, b) => a.order - b.order)
    .slice(0, between(6, 30));
  const objectsByWeight = between(200, 900) / weighted.reduce((sum, { weight }) => sum + weight, 0);
  const blocks = [];
  for (const { type, weight } of weighted) {
    const needs = blocks.length === 0 ? [] : Array.from({ length: between(0, 2) }, () => anyOf(blocks).type);
    blocks.push({ type: awsNameOf(type), count: Math.ceil(weight * objectsByWeight), needs, ...types[type] });
  }
  const hasDataSource = between(1, 3) === 1;
  const source = { type: awsNameOf("report"), count: 1, needs: [anyOf(blocks).type], service: report.service };
  return hasDataSource ? [...blocks, { ...source, isData: true, requests: between(1, 10) }] : blocks;
}
