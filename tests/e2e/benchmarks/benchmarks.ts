// Each benchmark that the manual names, at its smallest size. Each group has a test file, so that they run side by side.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { haveMirror, providerMirror } from "../../interop/real-services.js";
import { newerTerraform } from "../../newer-terraform.js";
import { haveTerraform, haveTofu } from "../../support/sandbox.js";
import { haveGitea } from "../../support/servers/gitea.mjs";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { haveMoto } from "../../support/servers/moto.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { mirrorWithSmallAws, providerArchive, vpcModule } from "./stand-ins.js";

export const terragrunt = process.env.LANDFORM_TERRAGRUNT_1_0 ?? "";

export const isAvailable = {
  "GNU time": isOnPath("time"),
  PostgreSQL: havePostgres,
  gitea: haveGitea,
  moto_server: haveMoto,
  "network namespaces": spawnSync("unshare", ["--net", "ip", "link"]).status === 0,
  script: isOnPath("script"),
  terraform: haveTerraform,
  "terraform 1.15": existsSync(newerTerraform),
  "terragrunt 1.0": existsSync(terragrunt),
  tflint: isOnPath("tflint"),
  "the provider mirror": haveMirror,
  tofu: haveTofu,
};

export interface Benchmark {
  /** Below `bench`. */
  readonly script: string;
  /** The first arguments, which may hold spaces. */
  readonly inputs?: () => readonly string[];
  /** The other arguments, separated by spaces. */
  readonly options?: string;
  readonly needs?: readonly (keyof typeof isAvailable)[];
  /** The end of its report, which shows that it has measured everything. */
  readonly prints: RegExp;
}

const commands: readonly Benchmark[] = [
  {
    script: "run.mjs",
    options: "--only plan-one --tools tofu --runs 1 --repeat-s 0",
    needs: ["tofu"],
    prints: /\| plan-one \| \d+ \(\d+\) \| \d+ \(\d+\) \| [\d.]+ \|/,
  },
  {
    script: "run.mjs",
    options: "--only plan-landing-zone --tools none --runs 1 --repeat-s 0",
    prints: /\| plan-landing-zone \| \d+ /,
  },
  { script: "growth.mjs", options: "--scale 0 --unmeasured", prints: /chain: \d+ steps have run/ },
  {
    script: "growth.mjs",
    options: "--scale 0 --only chain --steps ^uses",
    prints: /uses r0:terraform_data.link` \| \d/,
  },
  { script: "state-locks.mjs", options: "2 1", prints: /state locks -all [\d.]+ s, ratio \d/ },
  { script: "state-search.mjs", options: "1 1", needs: ["terraform", "GNU time"], prints: /and jq .*, ratio \d/ },
  { script: "state-search.mjs", options: "1 --memory", needs: ["GNU time"], prints: /1 states: \d+ MiB/ },
  { script: "state-history.mjs", options: "2 1 2", prints: /ratio \d.*output\.build: \d+ MiB/s },
  { script: "one-of-many.mjs", options: "1 2 1", prints: /-changed-since=HEAD` \| \d/ },
  {
    script: "live-view.mjs",
    options: "--objects=2 --runs=1",
    needs: ["GNU time", "script"],
    prints: /ratio \d/,
  },
  { script: "test-coverage.mjs", options: "--blocks=2 --elements=2 --runs=1", prints: /a long loop.*-coverage: \d/s },
  { script: "library-import.mjs", options: ". 1", prints: /plan one resource: .* ratio \d/ },
  { script: "typescript.mjs", options: "2 1", prints: /TypeScript, written out\W+\d/ },
  {
    script: "yaml-summary.mjs",
    inputs: () => ["1", "1000 lines, anchors, text"],
    prints: /names services\.yaml/,
  },
  {
    script: "lint.mjs",
    inputs: () => [vpcModule()],
    options: "1",
    needs: ["tflint"],
    prints: /recursive: lint \d+ ms/,
  },
];

const tools: readonly Benchmark[] = [
  {
    script: "many-roots.mjs",
    options: "2 0 1 --skip-growth",
    needs: ["terragrunt 1.0", "tofu"],
    prints: /ratio [\d.]+ \(as units\)/,
  },
  {
    script: "select-units.mjs",
    options: "1 1",
    needs: ["terragrunt 1.0", "tofu", "GNU time"],
    prints: /shared-0\/main\.tf.*landform graph: 1 selected/s,
  },
  {
    script: "compare.mjs",
    inputs: () => [providerMirror],
    options: "1 1 1",
    needs: ["terraform", "the provider mirror"],
    prints: /1 states: \d+ MiB/,
  },
  {
    script: "rollouts.mjs",
    options: "--members=2 --large=2 --wave=1 --runs=1",
    needs: ["terraform", "GNU time"],
    prints: /a plain apply.*mebibytes: \d/s,
  },
  {
    script: "terraform-stacks.mjs",
    inputs: () => [providerMirror],
    options: "1 1",
    needs: ["terraform 1.15", "the provider mirror"],
    prints: /tls, no changes: .* ratio \d/,
  },
  {
    script: "module-cache.mjs",
    options: "--roots 1 --cold 1",
    needs: ["terraform"],
    prints: /cold to no cache, memory: \d/,
  },
  {
    script: "watch.mjs",
    inputs: () => [vpcModule()],
    options: "--runs 1 --edits 1",
    needs: ["tofu", "moto_server"],
    prints: /each fifth of 1 edits: \d/,
  },
  {
    script: "fresh-job/run.mjs",
    inputs: () => ["--module", vpcModule(), "--provider", providerArchive()],
    options: "--cli bin/landform --reference none --rounds 1",
    needs: ["moto_server", "the provider mirror"],
    prints: /\| whole job \| \d.*\| download \| \d/s,
  },
  {
    script: "shapes/run.mjs",
    inputs: () => ["--mirror", mirrorWithSmallAws()],
    options: "--size 1 --runs 1 --reference none",
    needs: ["the provider mirror"],
    prints: /\| same-read \| downloads \| 1 /,
  },
  {
    script: "random-states.mjs",
    options: "--sets first --states 1",
    prints: /\| first \| 100 ms, quotas \| \d/,
  },
  {
    script: "virtual-roots.mjs",
    options: "--cases chain-quotas,unlisted --seeds 1",
    prints: /\| chain-quotas \| \d.*\| unlisted \| \d+ s \(0\) \| \d/s,
  },
  {
    script: "shared-quotas.mjs",
    options: "--environments 1 --services 1 --latency 1",
    needs: ["terraform", "terragrunt 1.0"],
    prints: /\| 4 \| terragrunt \| 121 \|.*\| all \| 121 \|.*\| units \| 121 \|.*\| ci \| 121 \|/s,
  },
  {
    script: "slow-cloud.mjs",
    options: "--cases quotas,apply --services 1 --latency 1 --time-scale 0.0001 --sides terraform,tuned",
    needs: ["terraform"],
    prints: /\| quotas \| 121 \| tuned \| \d.*\| apply \| 121 \| tuned \|.* of the longest chain/s,
  },
];

const server: readonly Benchmark[] = [
  {
    script: "server-slow-cloud.mjs",
    options: "--services 1 --latency 1",
    needs: ["PostgreSQL"],
    prints: /landform: 121 objects in \d/,
  },
  {
    script: "server-scale.mjs",
    options: "--workspaces=400 --runs=400 --teams=80 --requests=1 --largest-only",
    needs: ["PostgreSQL"],
    prints: /as a team: projects +\d/,
  },
  {
    script: "server-throughput.mjs",
    options: "same 1 1",
    needs: ["PostgreSQL"],
    prints: /the worker's peak is \d+ MiB/,
  },
  {
    script: "server-groups.mjs",
    options: "--reached=1 --workspaces=4 --rounds=1 --warm-ups=0 --largest-only",
    needs: ["PostgreSQL", "gitea"],
    prints: /both, CPU +\d/,
  },
];

const workers: readonly Benchmark[] = [
  {
    script: "server-latency.mjs",
    options: "--starts=1 --runs=1 --takeovers=1 --waiting=1 --seconds=0.2",
    needs: ["PostgreSQL"],
    prints: /1 runs await approval/,
  },
  {
    script: "server-token-workers.mjs",
    options: "--starts=1 --changes=1 --waiting=1 --seconds=0.2",
    needs: ["PostgreSQL", "network namespaces"],
    prints: /idle, the server with 1 more: [\d.]+%/,
  },
];

export const benchmarks = { commands, tools, server, workers };
