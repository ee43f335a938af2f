// Runs a Stack with landform, with the same methods and results as `RuntimeDeployment`.

/** `box` writes files to a directory, and runs commands there. With `savesPlans`, each round goes through a saved plan. */
export class LandformDeployment {
  #box;
  #savesPlans;

  constructor(box, savesPlans) {
    this.#box = box;
    this.#savesPlans = savesPlans;
    box.write({
      "landform.roots.hcl": 'root "shop" {\n  backend = "local"\n}\n',
      "shop/main.tfdeploy.hcl": 'deployment "main" {\n  inputs = {}\n}\n',
    });
  }

  write(files) {
    this.#box.write(Object.fromEntries(Object.entries(files).map(([name, text]) => [`shop/${name}`, text])));
  }

  command(...args) {
    return this.#box.run(["-root=shop@main", ...args]);
  }

  async run(command) {
    const init = await this.command("init");
    if (init.code !== 0) throw new Error(`init has failed:\n${init.stderr}`);
    const results = this.#savesPlans
      ? await this.#applySaved(command)
      : [await this.command(command, "-json", "-auto-approve")];
    const messages = results.flatMap(({ stdout }) => stdout.split("\n").filter(Boolean).map(JSON.parse));
    const errors = messages.flatMap(({ diagnostic }) => (diagnostic?.severity === "error" ? diagnostic.summary : []));
    if (errors.length === 0 && results.at(-1).code !== 0) errors.push(results.at(-1).stderr);
    const events = messages
      .filter(({ type, hook }) => type in eventKinds && hook.action !== "read")
      .map(({ type, hook }) => ({ kind: eventKinds[type], address: hook.resource.addr, action: hook.action }))
      .filter(({ address }) => !address.includes(".data."));
    return { errors, events, createdFirst: createdFirstIn(events), ...(await this.#stored()) };
  }

  async #applySaved(command) {
    const results = [];
    for (let round = 1; round <= 10; round++) {
      const mode = command === "destroy" ? ["-destroy"] : [];
      results.push(await this.command("plan", "-json", "-detailed-exitcode", "-out=saved", ...mode));
      if (results.at(-1).code !== 2) break;
      results.push(await this.command("apply", "-json", "saved"));
      // Both commands exit with 2 if there is more to do.
      if (results.at(-1).code !== 2) break;
    }
    return results;
  }

  async #stored() {
    const { resources = [], outputs = {} } = JSON.parse((await this.command("state", "pull")).stdout || "{}");
    const objects = resources
      .filter(({ mode }) => mode === "managed")
      .flatMap(({ module, type, name, instances }) =>
        instances.map(({ index_key: key, deposed, attributes }) => ({
          address: `${module}.${type}.${name}${key === undefined ? "" : JSON.stringify([key])}`,
          isDeposed: deposed !== undefined,
          id: attributes.id,
          input: attributes.input?.value,
          triggers: attributes.triggers_replace?.value,
        })),
      );
    return { objects, outputs: Object.fromEntries(Object.entries(outputs).map(([name, { value }]) => [name, value])) };
  }
}

const eventKinds = { apply_start: "start", apply_complete: "end", apply_errored: "end" };

function createdFirstIn(events) {
  const byAddress = Map.groupBy(
    events.filter(({ kind }) => kind === "start"),
    ({ address }) => address,
  );
  return [...byAddress].flatMap(([address, [first, second]]) =>
    first.action === "create" && second?.action === "delete" ? address : [],
  );
}
