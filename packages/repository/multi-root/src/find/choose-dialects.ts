import { Limiter } from "@landform/dag";
import { once } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { chooseDialect, commonChoice, type DialectChoice, type StateReach, siblingWriter } from "@landform/project";
import type { RootPlace } from "@landform/repository/roots";

interface Request {
  readonly dialect?: string | undefined;
  readonly program?: string;
  readonly offline?: boolean;
  /** The places whose remote states must not be read. */
  readonly distant?: ReadonlySet<RootPlace>;
}

/** The most roots that choose their dialect at once, since each may read its remote state. */
const concurrentChoices = 16;
/** The most other roots to inspect when a root shows no sign of which dialect it uses. */
const sampleSize = 30;

/**
 * Chooses each root's dialect (a Terraform or OpenTofu release) as a command in its directory would. A root that shows
 * no sign of one follows a sample of the other roots, whose remote states are read too.
 */
export class DialectChooser {
  readonly #request: Request;
  readonly #sample: readonly RootPlace[];
  readonly #limiter = new Limiter(concurrentChoices);
  readonly #searches = new Map();
  /** By directory, so that its states are read once for all of its new environments. */
  readonly #siblings = new Map<string, StateReach["siblings"]>();
  readonly #ownChoices = new Map<RootPlace, Promise<DialectChoice>>();

  /** `places` are those of all roots, so that the choice does not depend on which are selected. */
  constructor(places: readonly RootPlace[], request: Request) {
    this.#request = request;
    const step = Math.ceil(places.length / sampleSize);
    this.#sample = places.filter((_, index) => index % step === 0);
    for (const [directory, group] of Map.groupBy(places, (place) => place.directory)) {
      const siblings = once(() => siblingWriter(group.filter((place) => !request.distant?.has(place))));
      if (group.length > 1) this.#siblings.set(directory, siblings);
    }
  }

  async choose(place: RootPlace): Promise<DialectChoice> {
    const choice = await this.#cachedChoiceFor(place);
    return { ...choice, dialect: await this.#fallBackToOtherRoots(place, choice) };
  }

  /** Choose a root's dialect again, from its current files. */
  async chooseAgain(place: RootPlace): Promise<Dialect> {
    return this.#fallBackToOtherRoots(place, await this.#chooseFromRootAlone(place));
  }

  /** Choose a root's dialect without reading its remote state. The diagnostics are the same as with it. */
  chooseOffline(place: RootPlace): Promise<DialectChoice> {
    return this.#chooseFromRootAlone(place, { offline: true });
  }

  #cachedChoiceFor(place: RootPlace): Promise<DialectChoice> {
    const choice = this.#ownChoices.get(place) ?? this.#chooseFromRootAlone(place);
    this.#ownChoices.set(place, choice);
    return choice;
  }

  async #fallBackToOtherRoots(place: RootPlace, { dialect, isDefault, isOpen }: DialectChoice): Promise<Dialect> {
    if (isOpen !== true) return dialect;
    const others = await Promise.all(this.#sample.map((other) => this.#cachedChoiceFor(other)));
    const fallback = commonChoice(others, isDefault === true ? undefined : dialect.name)?.dialect;
    if (fallback === undefined || (fallback.name === dialect.name && fallback.version === dialect.version))
      return dialect;
    return { ...(await this.#chooseFromRootAlone(place, { fallback })).dialect, unconfirmed: dialect.unconfirmed };
  }

  #chooseFromRootAlone(
    place: RootPlace,
    { fallback, offline = this.#request.offline }: { readonly fallback?: Dialect; readonly offline?: boolean } = {},
  ): Promise<DialectChoice> {
    const { dialect: asked, program = "" } = this.#request;
    const { directory, env, workspace, backendConfig, variables } = place;
    const isLocalOnly = offline || this.#request.distant?.has(place);
    const state = isLocalOnly ? undefined : { backendConfig, variables, siblings: this.#siblings.get(directory) };
    return this.#limiter.run(() =>
      chooseDialect({ asked, program, directory, env, workspace, state, fallback, searches: this.#searches }),
    );
  }
}
