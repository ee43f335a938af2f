import {
  type AbsResourceInstance,
  type ConfigResource,
  configResourceOf,
  formatAbsResource,
  formatAbsResourceInstance,
  formatConfigResource,
  formatModule,
  formatModuleInstance,
  formatTarget,
  moduleOf,
  type Target,
} from "@landform/addrs";

/** The addresses of `-target` or `-exclude`. The cost of a lookup does not depend on their number. */
export class TargetSet {
  readonly members: readonly Target[];
  readonly #addresses: ReadonlySet<string>;
  readonly #withoutKeys: ReadonlySet<string>;

  constructor(members: readonly Target[]) {
    this.members = members;
    this.#addresses = new Set(members.map(formatTarget));
    this.#withoutKeys = new Set(members.map(formatWithoutKeys));
  }

  get isEmpty(): boolean {
    return this.members.length === 0;
  }

  /** Whether `targetContains` holds for any member. */
  contains(instance: AbsResourceInstance): boolean {
    if (this.isEmpty) return false;
    if (this.#addresses.has(formatAbsResource(instance)) || this.#addresses.has(formatAbsResourceInstance(instance)))
      return true;
    return instance.module.some((step, depth, path) =>
      [step, { ...step, key: undefined }].some((last) =>
        this.#addresses.has(formatModuleInstance([...path.slice(0, depth), last])),
      ),
    );
  }

  /** Whether a member names the block, one of its instances or a module around it. Instance keys are ignored. */
  concerns(block: ConfigResource): boolean {
    return (
      this.#withoutKeys.has(formatConfigResource(block)) ||
      block.module.some((_, depth, path) => this.#withoutKeys.has(formatModule(path.slice(0, depth + 1))))
    );
  }
}

function formatWithoutKeys(target: Target): string {
  return target.kind === "module"
    ? formatModule(moduleOf(target.module))
    : formatConfigResource(configResourceOf(target));
}
