// Compares what the order of an apply's starts costs with landform and with Terraform.
//
// Losses: a block of members, which overwrite each other, is edited without a `moved` block. landform must lose no more of them.
// Outage: one member is replaced beside 40 slow creations. It must be gone for at most 1.2 times as long.
// Terraform's order is a race, so its figure is the median of its runs. landform runs with and without `takes` and `exact`.
//
// Usage: node tests/oracles/start-order/oracle.mjs [--sizes=12,30,200] [--runs=1] [--case=TEXT]
//   --case  Only the cases whose names have this text.
// Needs a build, and Terraform 1.11 or newer. LANDFORM names the `bin/landform` of another build.
import { parseArgs } from "node:util";
import { codeOf } from "../../support/cloud/code.mjs";
import { crowdEdits } from "../../support/cloud/crowds.mjs";
import { writeFiles } from "../../support/directories.mjs";
import { isLocallyBusy } from "../simulation/orders.mjs";
import { recordOutcome } from "../simulation/outcome.mjs";
import { lostMembers } from "../simulation/starts.mjs";
import { unlocked, World } from "../simulation/world.mjs";
import { createClock } from "./clock.mjs";

const { values: options } = parseArgs({
  options: {
    sizes: { type: "string", default: "12,30,200" },
    runs: { type: "string", default: "1" },
    case: { type: "string", default: "" },
  },
});
const sizes = options.sizes.split(",").map(Number);
const runs = Number(options.runs);
if (![...sizes, runs].every((each) => Number.isInteger(each) && each > 0))
  throw new Error("--sizes and --runs need whole numbers above zero.");

const places = 10;
const longestOutage = 1.2;
const slowTicks = 10;
const variants = [
  { name: "default" },
  { name: "takes", hasTakes: true },
  { name: "exact", isExact: true },
  { name: "both", hasTakes: true, isExact: true },
];
const patience = {
  landform: { quietMs: () => 1, isBusy: isLocallyBusy },
  // With all places taken, Terraform only has to put its ready steps in line.
  terraform: { quietMs: (count) => (count < places ? 500 : 30) },
};

const crowd = { label: "mcrowd", type: "cloud_membership", module: "", prefix: "user" };
const graphOf = (crowds) => ({ nodes: [], modules: { crowds: {} }, crowds });

const lossCases = Object.entries(crowdEdits).flatMap(([edit, change]) =>
  sizes.flatMap((size) =>
    [false, true].map((createsFirst) => ({
      name: `Lost of ${size}${createsFirst ? " with create_before_destroy" : ""}, ${edit}`,
      before: [{ ...crowd, size, createsFirst }],
      after: change({ ...crowd, size, createsFirst, takes: "10m" }, 1),
      measure: (outcome) => lostMembers(outcome).length,
      factor: 1,
    })),
  ),
);

const outageCases = ["aslowcrowd", "zslowcrowd"].map((label) => ({
  name: `Ticks of outage beside ${label}`,
  before: [{ ...crowd, size: 1 }],
  after: [
    { ...crowd, size: 1, prefix: "other" },
    { ...crowd, size: 40, label, prefix: "slow", takes: "10m" },
  ],
  measure({ calls }) {
    const [deletion, creation] = calls.filter(({ owner }) => owner === `${crowd.label}[0]`);
    return creation.end - deletion.end;
  },
  factor: longestOutage,
}));

const world = new World();

async function applyWith(tool, crowds, { hasTakes, isExact } = {}) {
  const code = codeOf(graphOf(crowds));
  const settings = `${isExact ? "exact = true\n" : ""}${hasTakes ? code["landform.hcl"] : ""}`;
  writeFiles(world.directory, { ...code, "landform.hcl": settings });
  const outcome = await recordOutcome(world, {
    apply: () => world[tool](["apply", "-auto-approve", unlocked, `-parallelism=${places}`]),
    queue: createClock(({ owner }) => (owner.includes("slow") ? slowTicks : 1), patience[tool]),
  });
  // landform also fails if it notices a loss, which is measured.
  if (outcome.code !== 0 && lostMembers(outcome).length === 0) throw new Error(`${tool} fails: ${outcome.error}`);
  return outcome;
}

/** Prints a line, and resolves to whether landform is worse. */
async function compare({ name, before, after, measure, factor }) {
  await world.reset(graphOf(before));
  await applyWith("landform", before);
  const start = world.snapshot();
  const figureOf = async (tool, variant) => {
    world.restore(start);
    return measure(await applyWith(tool, after, variant));
  };
  const [theirs, ours] = [[], []];
  while (theirs.length < runs) theirs.push(await figureOf("terraform"));
  for (const variant of variants) ours.push(await figureOf("landform", variant));
  const median = theirs.toSorted((one, other) => one - other)[Math.floor(runs / 2)];
  const isWorse = Math.max(...ours) > factor * median;
  const figures = variants.map((variant, index) => `${variant.name} ${ours[index]}`);
  console.log(`${name}: Terraform ${theirs.join("/")}, ${figures.join(", ")}${isWorse ? " WORSE" : ""}`);
  return isWorse;
}

try {
  const cases = [...lossCases, ...outageCases].filter(({ name }) => name.includes(options.case));
  let worse = 0;
  for (const each of cases) if (await compare(each)) worse++;
  console.log(`${cases.length} cases, ${worse} worse than Terraform.`);
  process.exitCode = worse > 0 ? 1 : 0;
} finally {
  await world.close();
}
