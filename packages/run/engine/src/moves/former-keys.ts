import { type AbsResourceInstance, formatAbsResourceInstance, type Module } from "@landform/addrs";
import { addToGroup } from "@landform/diagnostics";
import type { Orphan, Vacancy } from "./candidates.js";

/** The keys worth trying for a component. */
export interface PossibleKeys {
  /** Those that an evident pair or a move of the configuration points to. There are a few for each member. */
  readonly indicated: ReadonlySet<string>;
  /** The rest, as one list for each place. Components with the same place share its list. */
  readonly others: readonly (readonly string[])[];
}

/**
 * An index of the keys that the components of one module may have had. It lists each orphan under its "place": the address
 * that remains without the key, and that is the same in the renamed component.
 */
export class FormerKeys {
  readonly #path: Module;
  readonly #evident: ReadonlyMap<Vacancy, Orphan>;
  readonly #declared: ReadonlySet<string>;
  /** By place: the keys that have an orphan there. */
  readonly #all = new Map<string, Set<string>>();
  /** By place: the keys whose orphan there is in no evident pair. */
  readonly #unpaired = new Map<string, string[]>();
  readonly #differences = new Map<string, readonly string[]>();

  /** A key that is still `declared` is no former one. */
  constructor(
    path: Module,
    orphans: readonly Orphan[],
    evident: ReadonlyMap<Vacancy, Orphan>,
    declared: ReadonlySet<string>,
  ) {
    this.#path = path;
    this.#evident = evident;
    this.#declared = declared;
    const paired = new Set(evident.values());
    for (const orphan of orphans) {
      for (const key of this.keysIn(orphan.address)) {
        const place = this.#placeOf(orphan.address, key);
        this.#all.set(place, (this.#all.get(place) ?? new Set<string>()).add(key));
        if (!paired.has(orphan)) addToGroup(this.#unpaired, place, key);
      }
    }
  }

  /**
   * The keys worth trying for the component `key`, which has these vacancies. Any other would move nothing, or contradict
   * an evident pair. `oldAddresses` are the addresses from which the configuration moves objects into it.
   */
  of(key: string, vacancies: readonly Vacancy[], oldAddresses: readonly AbsResourceInstance[]): PossibleKeys {
    const placeOf = ({ address }: Vacancy): string => this.#placeOf(address, key);
    const sources = [...vacancies.flatMap((vacancy) => this.#evident.get(vacancy)?.address ?? []), ...oldAddresses];
    // Where a vacancy has its orphan, no other key may bring one. The most common such place rules out the most keys.
    const keysAt = (place: string): number => this.#all.get(place)?.size ?? 0;
    const [filled = ""] = vacancies
      .filter((vacancy) => this.#evident.has(vacancy))
      .map(placeOf)
      .sort((a, b) => keysAt(b) - keysAt(a));
    const open = vacancies.filter((vacancy) => !this.#evident.has(vacancy)).map(placeOf);
    return {
      indicated: new Set(sources.flatMap((address) => this.keysIn(address))),
      others: open.map((place) => this.#keysWithOrphanAt(place, filled)),
    };
  }

  /** Each way to read the name of an object's block as that of a component's member. */
  keysIn(address: AbsResourceInstance): readonly string[] {
    const [, name = ""] = blockIn(this.#path, address)?.split(".") ?? [];
    const prefixes = Array.from(name.matchAll(/_/g), ({ index }) => name.slice(0, index));
    return prefixes.filter((key) => /^[A-Za-z_][\w-]*$/.test(key) && !this.#declared.has(key));
  }

  /** The keys that have an unpaired orphan at `place`, and no orphan at `butNotAt`. */
  #keysWithOrphanAt(place: string, butNotAt: string): readonly string[] {
    const id = `${place}\n${butNotAt}`;
    const excluded = this.#all.get(butNotAt);
    const keys = this.#differences.get(id) ?? (this.#unpaired.get(place) ?? []).filter((key) => !excluded?.has(key));
    this.#differences.set(id, keys);
    return keys;
  }

  #placeOf(address: AbsResourceInstance, key: string): string {
    const withoutKey = <Named extends { readonly name: string }>(named: Named): Named => ({
      ...named,
      name: named.name.slice(key.length),
    });
    const { module, resource } = address;
    const call = module[this.#path.length];
    return formatAbsResourceInstance(
      call === undefined
        ? { ...address, resource: withoutKey(resource) }
        : { ...address, module: module.with(this.#path.length, withoutKey(call)) },
    );
  }
}

/** The resource or call in the module at `path` that an object belongs to. */
export function blockIn(path: Module, { module, resource }: AbsResourceInstance): string | undefined {
  if (resource.mode !== "managed" || path.some((name, index) => module[index]?.name !== name)) return undefined;
  const call = module[path.length];
  return call === undefined ? `${resource.type}.${resource.name}` : `module.${call.name}`;
}
