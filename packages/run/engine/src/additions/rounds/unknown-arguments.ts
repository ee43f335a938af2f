import { configResourceOf, formatAbsProviderConfig } from "@landform/addrs";
import { expressionsInBody } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { DeferredChange } from "@landform/plan";
import { inModule, nearestModule } from "../../config-tree.js";
import { resourceConfig } from "../../evaluate/resource-config.js";

/**
 * The arguments whose unknown values have caused a change to be deferred, such as a `for_each` or the settings of a
 * provider.
 */
export interface UnknownArguments {
  /** A phrase that starts a sentence in a message, such as "The for_each of aws_subnet.private". */
  readonly name: string;
  readonly node: ModuleNode;
  readonly expressions: readonly Expression[];
  readonly range: SourceRange;
}

/**
 * Find the arguments whose unknown values have deferred a change. Returns undefined unless the cause is an unknown
 * `count`, `for_each` or `enabled`, or unknown provider settings.
 */
export function unknownArguments(root: ModuleNode, deferred: DeferredChange): UnknownArguments | undefined {
  if (deferred.reason === "instance_count_unknown") return unknownRepetition(root, deferred);
  if (deferred.reason !== "provider_config_unknown") return undefined;
  const { provider } = deferred.change;
  const node = moduleAt(root, provider.module);
  const config = [...(node?.module.providerConfigs.values() ?? [])].find(
    ({ name, alias }) =>
      alias === provider.alias &&
      (node?.module.requiredProviders.get(name)?.source.type ?? name) === provider.provider.type,
  );
  if (node === undefined || config === undefined) return undefined;
  const name = `The configuration of ${formatAbsProviderConfig(provider)}`;
  return { name, node, expressions: expressionsInBody(config.body), range: config.range };
}

const knownKeys = /\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g;

/**
 * The `count`, `for_each` or `enabled` argument of the outermost module call or resource whose instances are unknown.
 */
function unknownRepetition(root: ModuleNode, { address, change }: DeferredChange): UnknownArguments | undefined {
  const [block] = address.replace(knownKeys, "").split("[*]");
  const { module: path, resource } = configResourceOf(change.address);
  const nodes = path.flatMap((_, index) => moduleAt(root, path.slice(0, index + 1)) ?? []);
  const called = nodes.find((node) => `${block}.` === inModule({ module: node }, ""));
  const node = nearestModule(root, called ? called.path.slice(0, -1) : path);
  const config = resourceConfig(node.module, resource);
  const { count, forEach, enabled } = called?.call ?? { ...config, enabled: config?.lifecycle.enabled };
  const given = Object.entries({ count, for_each: forEach, enabled });
  const [argument, expression] = given.find(([, each]) => each !== undefined) ?? [];
  return (
    expression && { name: `The ${argument} of ${block}`, node, expressions: [expression], range: expression.range }
  );
}
