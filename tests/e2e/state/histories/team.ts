import assert from "node:assert";
import type { ChildProcess } from "node:child_process";
import { cpSync, mkdirSync, readdirSync } from "node:fs";
import path from "node:path";
import { type Sandbox, sandbox } from "../../../support/sandbox.js";
import type { SharedBackend } from "./backends.js";
import type { Gateway } from "./gateway.js";

export type Tool = "landform" | "reference";

export interface TeamOptions {
  readonly name: string;
  readonly reference: "terraform" | "tofu";
  readonly backend: SharedBackend;
  readonly gateway: Gateway;
  readonly onFinished: (clean: () => void) => void;
}

const env = {
  TF_INPUT: "0",
  TF_CLI_ARGS: "-no-color",
  LANDFORM_LOCK_LEASE: "6",
  GCE_METADATA_HOST: "127.0.0.1:1",
  AWS_EC2_METADATA_DISABLED: "true",
};

/**
 * People who share one state, and what they know about their objects. An object exists from the moment its provisioner
 * writes its ID to the cloud directory, until a tool says that it destroys it.
 */
export class Team {
  /** The keys of the objects that the configuration asks for. */
  readonly wanted = new Set<string>();
  /** IDs of objects that the team has given up, and that no tool may touch. */
  readonly released = new Set<string>();
  /** IDs of objects that a message of landform has pointed to. */
  readonly named = new Set<string>();
  /** Everything that happened, for the report of a failure. */
  readonly log: string[] = [];
  readonly cloud: Sandbox;
  readonly checkouts: Record<Tool, Sandbox>;
  readonly options: TeamOptions;
  readonly #destroyed = new Set<string>();

  constructor(options: TeamOptions) {
    this.options = options;
    this.cloud = sandbox({}, options.onFinished);
    mkdirSync(path.join(this.cloud.directory, "objects"));
    this.checkouts = { landform: this.newCheckout(), reference: this.newCheckout() };
  }

  newCheckout(): Sandbox {
    return sandbox({}, this.options.onFinished);
  }

  /** One tool initializes, and the other finds its directory so. */
  async start(first: Tool): Promise<void> {
    await this.succeeds(first, "init");
    const other = this.checkouts[first === "landform" ? "reference" : "landform"];
    cpSync(this.checkouts[first].directory, other.directory, { recursive: true });
  }

  /** The keys of the existing objects, by ID. */
  objects(): ReadonlyMap<string, string> {
    const directory = path.join(this.cloud.directory, "objects");
    const files = readdirSync(directory).map((name) => name.split("_"));
    return new Map(files.flatMap(([id = "", key = ""]) => (this.#destroyed.has(id) ? [] : [[id, key]])));
  }

  /** The keys of the objects in the stored state, by ID. */
  async tracked(): Promise<ReadonlyMap<string, string>> {
    const text = await this.options.backend.state(this.options.name);
    const instances: { attributes: { id: string }; index_key: string }[] = text
      ? (JSON.parse(text).resources[0]?.instances ?? [])
      : [];
    return new Map(instances.map(({ attributes, index_key }) => [attributes.id, index_key]));
  }

  /** Run a command with the team's current configuration. */
  async run(tool: Tool, command: string, onStart?: (child: ChildProcess) => void) {
    const { name, backend, gateway, reference, onFinished } = this.options;
    const checkout = this.checkouts[tool];
    checkout.write({ "main.tf": backend.block(name, gateway.url) + this.#resources() });
    const { code, stdout, stderr } = await checkout.run(command.split(" "), {
      env,
      ...(tool === "landform" ? { dialect: reference } : { program: reference }),
      onStart(child) {
        onFinished(() => void child.kill("SIGKILL"));
        onStart?.(child);
      },
    });
    await gateway.idle();
    const output = stdout + stderr;
    this.log.push(
      `$ ${tool} ${command} (${gateway.role}) -> ${code}\n${output.replace(/\n\w+ used the selected.*?\nPlan:/s, "")}`,
    );
    await this.#observe(tool, output);
    return { code, output };
  }

  /** If an apply refuses because objects may already exist, the team accepts a second one, and tries again. */
  async succeeds(tool: Tool, command: string): Promise<string> {
    const first = await this.run(tool, command);
    const advice = first.output.includes("Objects may already exist") ? first.output : "";
    const addresses = Array.from(advice.matchAll(/state recover -discard '(.+)'$/gm), ([, each]) => each);
    if (addresses.length > 0) await this.succeeds(tool, `state recover -discard ${addresses.join(" ")}`);
    const { code, output } = addresses.length > 0 ? await this.run(tool, command) : first;
    assert.equal(code, 0, `${tool} cannot go on: ${command}`);
    return output;
  }

  async #observe(tool: Tool, output: string): Promise<void> {
    const objects = this.objects();
    const changed = Array.from(output.matchAll(/(?:Destroying|Modifying)\.\.\. \[id=(\S+)\]/g), ([, id = ""]) => id);
    for (const id of [...changed, ...(await this.tracked()).keys()])
      assert(!this.released.has(id), `${tool} took back or changed the released object ${id}`);
    for (const id of changed) this.#destroyed.add(id);
    if (tool !== "landform") return;
    for (const [id, key] of objects)
      if (output.includes(`id = "${id}"`) || output.includes(`(id "${id}")`) || output.includes(`- ${address(key)} (`))
        this.named.add(id);
  }

  /** An object is not finished while the file `hold_KEY` exists. */
  #resources(): string {
    const wait = "while [ -e hold_${each.key} ]; do echo holding; sleep 0.3; done";
    return `resource "terraform_data" "o" {
  for_each = toset(${JSON.stringify([...this.wanted])})
  provisioner "local-exec" {
    working_dir = "${this.cloud.directory}"
    command     = ": >objects/\${self.id}_\${each.key}; ${wait}"
  }
}
`;
  }
}

export function address(key: string): string {
  return `terraform_data.o["${key}"]`;
}
