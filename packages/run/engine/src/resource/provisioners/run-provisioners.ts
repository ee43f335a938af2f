import type { ProvisionerConfig } from "@landform/config";
import { deepMarksOf, isSecret, nullValue, type Value, withoutMarksDeep } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, hasErrors } from "@landform/diagnostics";
import type { Block, Scope } from "@landform/hcl";
import { decodeBody } from "@landform/lang";
import { type BlockSchema, impliedType } from "@landform/schema";
import { isAllowed } from "../../apply-guard.js";
import { errorAt } from "../../diagnostics.js";
import { checkArgumentsForDamage } from "../../evaluate/damaged-strings.js";
import { reportDeprecatedArguments } from "../../evaluate/deprecation.js";
import { orUndefined } from "../../evaluate/evaluate-value.js";
import { settled } from "../../evaluate/settled.js";
import { connectionSchema } from "../../providers/provisioner-schemas.js";
import { withSelf } from "../checks/instance-conditions.js";
import { reportFromProvider } from "../provider-diagnostics.js";
import type { ResourceInstance } from "../resource-block.js";
import { connectionBody } from "./connection-body.js";

/** What is to be run for an object, in order. */
export interface Provisioning {
  readonly provisioners: readonly ProvisionerConfig[];
  /** The `connection` block of the resource, for provisioners that say nothing else. */
  readonly connection?: Block | undefined;
  readonly scope: Scope;
}

/** Run provisioners for an object one after another. False when one failed, unless it is to go on then. */
export async function runProvisioners(
  instance: ResourceInstance,
  { provisioners, connection, scope }: Provisioning,
  self: Value,
  diags: DiagnosticSink,
): Promise<boolean> {
  const selfScope = withSelf(scope, self);
  for (const provisioner of provisioners) {
    const schema = instance.block.provisioners.schema(provisioner.type);
    if (schema === undefined) {
      diags.add(errorAt(undefined, `unavailable provisioner "${provisioner.type}"`, ""));
      return false;
    }
    const found = new DiagnosticList();
    const { functions, guard } = instance.block;
    const evaluated = await settled(
      functions,
      (sink) => evaluate(provisioner, schema, connection, selfScope, sink),
      found,
    );
    const step = { kind: "provisioner", address: instance.address, provisioner } as const;
    if (evaluated && guard && !(await isAllowed(guard, step, evaluated.config, diags))) return false;
    if (evaluated !== undefined) await runOne(instance, provisioner, evaluated, found);
    const goesOn = provisioner.onFailure === "continue" && evaluated !== undefined;
    if (!(found.hasErrors && goesOn)) found.addTo(diags);
    if (found.hasErrors && !goesOn) return false;
  }
  return true;
}

interface Evaluated {
  readonly config: Value;
  readonly connection: Value;
}

function evaluate(
  { body, connection }: ProvisionerConfig,
  schema: BlockSchema,
  base: Block | undefined,
  scope: Scope,
  diags: DiagnosticSink,
): Evaluated | undefined {
  return orUndefined(diags, (found) => {
    const config = reportDeprecatedArguments(decodeBody(body, schema, scope, found), body, undefined, found);
    const how = connectionBody(base, connection);
    const through =
      how === undefined
        ? nullValue(impliedType(connectionSchema))
        : reportDeprecatedArguments(decodeBody(how, connectionSchema, scope, found), how, undefined, found);
    checkArgumentsForDamage(config, body, found);
    if (how !== undefined) checkArgumentsForDamage(through, how, found);
    return { config, connection: through };
  });
}

async function runOne(
  { block, address, name }: ResourceInstance,
  { type, body, range }: ProvisionerConfig,
  { config, connection }: Evaluated,
  diags: DiagnosticSink,
): Promise<void> {
  const about = { address, provisioner: type };
  const provisioner = block.provisioners.get(type);
  if (provisioner === undefined) {
    diags.add(errorAt(range, "Failed to instantiate provisioner", `There is no provisioner "${type}".`));
    return;
  }
  block.emit({ kind: "provisionStart", ...about });
  const hidden = hiddenOutput(config, block.provisioners.showsSensitiveOutput);
  const diagnostics = await provisioner.provision({
    config: withoutMarksDeep(config).value,
    connection: withoutMarksDeep(connection).value,
    hasSecrets: hidden !== undefined,
    output: (text) => {
      for (const output of linesOf(hidden ?? text)) block.emit({ kind: "provisionOutput", ...about, output });
    },
    ...(block.signal && { signal: block.signal }),
  });
  block.emit({ kind: hasErrors(diagnostics) ? "provisionFailed" : "provisionDone", ...about });
  reportFromProvider(diagnostics, { body, address: name, sent: [config, connection] }, diags);
}

/** Without space at their ends, and without those that are nothing else; an empty one where nothing is left. */
function linesOf(text: string): readonly string[] {
  const lines = text.split(/[\r\n]/).map((line) => line.trimEnd());
  const shown = lines.filter((line) => line !== "");
  return shown.length === 0 ? [""] : shown;
}

/** What is shown instead of output that may give away what the arguments say. */
function hiddenOutput(config: Value, showsSensitive: boolean): string | undefined {
  const marks = deepMarksOf(config);
  const [isSensitive, isEphemeral] = [!showsSensitive && isSecret(marks), marks.has("ephemeral")];
  if (!isSensitive && !isEphemeral) return undefined;
  const mark = isEphemeral && !(isSensitive && marks.has("sensitive")) ? "ephemeral" : "sensitive";
  return `(output suppressed due to ${mark} value in config)`;
}
