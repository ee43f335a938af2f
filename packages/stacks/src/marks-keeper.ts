import { formatAbsResourceInstance } from "@landform/addrs";
import { attributeStep, type Path, plainKey } from "@landform/cty";
import { isRecord } from "@landform/diagnostics";
import { concealedPaths, copyConcealer, type Plan, type ResourceInstanceChange, sensitiveTexts } from "@landform/plan";
import type { AppliedState, StateMarks } from "@landform/project";
import type { InstanceState, State, StateFile, StoredObject } from "@landform/state";
import { isUnchangedAt } from "./former-values.js";
import { storedAddresses, stringKeys } from "./instance-keys.js";
import { receivedSecrets } from "./received-secrets.js";
import type { RootLink } from "./roots-plan.js";
import { keyBlocksOf, maskedKeys } from "./secret-keys.js";
import { createKeyMask } from "./secrets.js";
import {
  decodeMarks,
  digestOf,
  encodeMarks,
  hasMarks,
  isMarkedKey,
  markedPaths,
  type StoredMarks,
} from "./stored-marks.js";
import { storedReads } from "./stored-reads.js";

const noState = { lineage: "", serial: 0 };

/** Holds the marks of a root's state during a run, and brings them up to date after its apply. */
export class MarksKeeper implements StateMarks {
  readonly #links: readonly RootLink[];
  readonly #followsReads: boolean;
  #stored = decodeMarks(undefined, noState);

  /** Without `followsReads`, the run does not know the secrets that data sources read from other states. */
  constructor(links: readonly RootLink[], followsReads = true) {
    this.#links = links;
    this.#followsReads = followsReads;
  }

  /** Empty until the state has been opened. */
  get stored(): StoredMarks {
    return this.#stored;
  }

  onRead(text: string | undefined, stored: StateFile | undefined): void {
    this.#stored = decodeMarks(text, stored ?? noState);
  }

  hasOutput(name: string): boolean {
    return this.#stored.outputs.has(name);
  }

  hide(state: State): State {
    if (!hasMarks(this.#stored)) return state;
    const outputs = [...state.outputs].map(
      ([name, each]) => [name, this.hasOutput(name) ? { ...each, sensitive: true } : each] as const,
    );
    const resources = [...state.resources].map(([address, each]) => {
      const instances = [...each.instances].map(
        ([key, instance]) => [key, withSensitive(instance, markedPaths(this.#stored, { ...each, key }))] as const,
      );
      return [address, { ...each, instances: new Map(instances) }] as const;
    });
    return { ...state, outputs: new Map(outputs), resources: new Map(resources) };
  }

  afterApply({ root, plan, stored, hasFailed }: AppliedState): string | undefined {
    const old = this.#stored;
    const { state } = stored;
    const remaining = this.#links.filter((link) => link.kind !== "remoteState" || link.isFormer !== true);
    const receives = receivedSecrets(remaining) !== undefined;
    if (state.resources.size + state.outputs.size === 0 || !(receives || hasMarks(old))) return undefined;
    const isWhole = !hasFailed && coversAll(plan);
    const replacesMarks = isWhole && (this.#followsReads || storedReads(state).length === 0);
    const addresses = storedAddresses(state);
    const texts = sensitiveTexts(plan, () => undefined, []);
    const concealCopies = copyConcealer(texts);
    const changes = new Map(
      plan.changes.flatMap((each) => (each.deposedKey ? [] : [[formatAbsResourceInstance(each.address), each]])),
    );
    const pathsAfter = ({ change, previousAddress }: ResourceInstanceChange): readonly Path[] => [
      ...concealedPaths(concealCopies(change.after), "concealed").map(({ path }) => path),
      // A value can outlive the expression that gave it, as under `ignore_changes`.
      ...markedPaths(old, previousAddress).filter((path) => !replacesMarks || isUnchangedAt(change, path)),
    ];
    const objects = addresses.flatMap((address) => {
      const text = formatAbsResourceInstance(address);
      const change = changes.get(text);
      const paths = change ? pathsAfter(change) : markedPaths(old, address);
      return paths.length === 0 ? [] : [[digestOf(text), paths] as const];
    });
    const keys = new Set(maskedKeys(plan, createKeyMask([], keyBlocksOf(root, this.#links, "withPlainWords"))));
    const outputs = new Map(plan.outputChanges.map((each) => [each.name, each]));
    const isSecretOutput = (name: string): boolean => {
      const { concealed = false, action = "no-op" } = outputs.get(name) ?? {};
      return concealed || (old.outputs.has(name) && (!replacesMarks || action === "no-op"));
    };
    const marks: StoredMarks = {
      isCurrent: isWhole || old.isCurrent,
      objects: new Map(objects),
      keys: new Set(
        addresses.flatMap(stringKeys).flatMap((key) => (keys.has(key) || isMarkedKey(old, key) ? digestOf(key) : [])),
      ),
      outputs: new Set([...state.outputs.keys()].filter(isSecretOutput)),
    };
    return receives || hasMarks(marks) ? encodeMarks(marks, stored) : undefined;
  }
}

/** Whether the plan has evaluated the arguments of every object. */
function coversAll({ mode, targets, excludes, deferred, invoke }: Plan): boolean {
  return mode === "normal" && targets.length + excludes.length + deferred.length === 0 && invoke === undefined;
}

function withSensitive(instance: InstanceState, paths: readonly Path[]): InstanceState {
  const marked = (object: StoredObject) => ({
    ...object,
    sensitivePaths: [...object.sensitivePaths, ...withCopies(paths, object)],
  });
  const { current, deposed } = instance;
  return {
    ...instance,
    ...(current && { current: marked(current) }),
    deposed: new Map([...deposed].map(([key, object]) => [key, marked(object)])),
  };
}

/** A provider can copy an argument to an attribute that was unknown in the plan, as from `input` to `output`. */
function withCopies(paths: readonly Path[], { attributesJson = "{}" }: StoredObject): readonly Path[] {
  const attributes: unknown = paths.length === 0 ? {} : JSON.parse(attributesJson);
  const entries = isRecord(attributes) ? Object.entries(attributes) : [];
  // The search for the texts of secrets finds the copies of strings, but not those of keys.
  const texts = new Map(entries.flatMap(([name, each]) => (isRecord(each) ? [[name, JSON.stringify(each)]] : [])));
  const copies = paths.flatMap(([first, ...rest]) => {
    const original = first && texts.get(String(plainKey(first)));
    return [...texts].flatMap(([name, text]) => (text === original ? [[attributeStep(name), ...rest]] : []));
  });
  return [...paths, ...copies];
}
