import path from "node:path";
import { isStackDirectory } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import {
  compareReleases,
  type Dialect,
  dialectNamed,
  dialects,
  type FeatureName,
  isOwnName,
  newestCompared,
  type Tool,
  withFeatures,
} from "@landform/dialect";
import { dataDirectoryName } from "@landform/installer";
import { decodeText } from "@landform/system";
import { attempt, directoriesUpwards, namesIn, readIfPresent } from "../evidence-files.js";
import { releaseOfWriter } from "../state/state-writer.js";
import { chooseRelease, type Release, requiredOlderRelease } from "./choose-release.js";
import { candidateReleases, constraintsAgainst, meetsAll } from "./constraints.js";
import { type FeatureSearch, findFeatures } from "./find-features.js";
import {
  contradictingPins,
  encryptionWithoutPin,
  findPins,
  isInLandformFile,
  type Pin,
  unknownDialect,
  unusablePin,
} from "./find-pins.js";
import { type FoundWriter, findWriter, type StateReach } from "./find-writer.js";
import { locateModules, type ModuleLocations } from "./module-files.js";
import { nearestOtherRoot, type OtherRoot, type RootChoice, type RootSearches } from "./other-roots.js";

/** The reason of a choice for which there is no evidence. */
export const defaultDialectReason = "nothing here chooses between Terraform and OpenTofu";

export interface ChooseDialectOptions extends FeatureSearch {
  /** The name of a dialect. It takes precedence over `LANDFORM_DIALECT`. */
  readonly asked?: string | undefined;
  /** The name that the executable was started under. */
  readonly program?: string;
  /** Choose as if the executable had this name. Advice in messages still follows `program`. */
  readonly tool?: Tool | undefined;
  readonly workspace?: string | undefined;
  /** Allows reading a remote state. */
  readonly state?: StateReach | undefined;
  /** Settles what committed files leave open, in place of the state. */
  readonly fallback?: Dialect | undefined;
  /** A version constraint that counts like `required_version`, such as Terragrunt's. */
  readonly constraint?: string | undefined;
  /** Keeps the searches for other roots between calls, for a caller that chooses for many roots at once. */
  readonly searches?: RootSearches | undefined;
}

/** After errors, `dialect` is the tool's usual release. */
export interface DialectChoice extends RootChoice {
  /** Completes "… was chosen because". */
  readonly reason: string;
  /** Set if committed files contradict each other about the tool, or lack a pin that they need. */
  readonly warning?: Diagnostic | undefined;
  /** The files that the diagnostics refer to. */
  readonly sources?: ReadonlyMap<string, Uint8Array>;
}

/**
 * The dialect for a root module. Each of these settles what those before it leave open: the option, the variable,
 * `landform.hcl`, the executable's name, the other files that pin a release, `required_version` and the lock file, the
 * stored state, the root's other environments, and the other roots of the repository. The `features` of
 * `landform.hcl` count whatever has chosen the release.
 */
export async function chooseDialect(options: ChooseDialectOptions): Promise<DialectChoice> {
  const { features, ...problems } = await findFeatures(options);
  const choice = await chooseByNameOrEvidence({ ...options, ...(options.tool && { program: options.tool }), features });
  // Whoever types "landform" may not have the other tool, so messages must not tell them to run it.
  const hasOwnName = isOwnName(options.program ?? "");
  const dialect = withFeatures(hasOwnName ? { ...choice.dialect, command: "landform" } : choice.dialect, features);
  return {
    ...choice,
    ...(choice.diagnostics.length === 0 && problems),
    dialect: dialect === choice.dialect ? dialect : interned(dialect),
  };
}

interface ReleaseSearch extends ChooseDialectOptions {
  /** Finding the state may need them, as when the backend has variables. */
  readonly features?: readonly FeatureName[];
}

async function chooseByNameOrEvidence(options: ReleaseSearch): Promise<DialectChoice> {
  const { asked, program = "", env } = options;
  if (asked) return byName(asked, "it was asked for");
  if (env.LANDFORM_DIALECT && asked === undefined) return byName(env.LANDFORM_DIALECT, "LANDFORM_DIALECT names it");
  // Windows and macOS find a program in any letter case, and report the name as it was typed.
  const command = program.toLowerCase().replace(/\.(exe|cmd)$/, "");
  const dialect = dialectNamed(command);
  return chooseByEvidence(options, dialect && { command, dialect }, !dialect && options.memory === undefined);
}

/** A command that is named after a tool or a release, such as `terraform` or `tofu-1.9`. */
interface Link {
  readonly command: string;
  readonly dialect: Dialect;
}

async function chooseByEvidence(
  options: ReleaseSearch,
  link: Link | undefined,
  followsOthers: boolean,
): Promise<DialectChoice> {
  const { program = "", directory, env, memory, repository } = options;
  const directories = directoriesUpwards(directory, env, repository);
  const linkedTool = link?.dialect.name;
  const { pins, rival, ...problems } = await findPins(directories, linkedTool, memory);
  if (isStackDirectory(namesIn(path.resolve(directory), memory))) return chooseForStack(pins);
  if (hasErrors(problems.diagnostics)) return { dialect: link?.dialect ?? dialects.tofu, reason: "", ...problems };
  const declaredTool = pins.find(isInLandformFile)?.tool;
  if (link !== undefined && link.command !== linkedTool && declaredTool === undefined) {
    const dialect = interned({ ...link.dialect, linkedTool });
    return { dialect, reason: `the command is named ${link.command}`, diagnostics: [] };
  }
  const named = declaredTool === undefined || declaredTool === linkedTool ? linkedTool : undefined;
  const evidence = gatherEvidence(options, followsOthers ? directories : []);
  const onlyPin = pins.every(({ tool }) => tool === pins[0]?.tool) ? pins[0] : undefined;
  const { tool, reason, isDefault }: ToolChoice =
    named !== undefined
      ? { tool: named, reason: `the command is named ${named}` }
      : onlyPin !== undefined
        ? { tool: onlyPin.tool, reason: `${onlyPin.file} names the tool` }
        : await inferTool(evidence);

  const own = pins.filter((each) => each.tool === tool);
  const pin = own.find(({ selection }) => selection?.kind === "exact") ?? own[0];
  const isNamed = named !== undefined;
  const inUse = async () => releaseInUse(tool, evidence, options.fallback);
  const release = await chooseRelease({ tool, pin, isNamed, modules: evidence.modules, inUse });
  if (release === undefined) return { dialect: dialects[tool], reason, diagnostics: pin ? [unusablePin(pin)] : [] };

  const warning = own[0] && rival && contradictingPins(own[0], rival);
  const needsPin = tool === "terraform" && pin === undefined && !isNamed && options.features?.includes("encryption");
  const isInferred = !isNamed && (onlyPin === undefined || warning !== undefined);
  return {
    dialect: interned({
      ...release.dialect,
      followsSavedPlans: true,
      ...(isInferred && { isInferred }),
      ...(linkedTool !== undefined && linkedTool !== declaredTool && { linkedTool }),
      ...((await evidence.isUnread()) && { unconfirmed: { program } }),
    }),
    reason:
      release.reason === undefined ? reason : release.isPinned ? release.reason : `${reason}, and ${release.reason}`,
    isDefault: isDefault === true && pin === undefined,
    isOpen: release.reason === undefined && !isNamed,
    warning: needsPin ? encryptionWithoutPin(release.dialect) : warning,
    diagnostics: [],
  };
}

/** Only Terraform has Stacks. A pin counts if it names a release that has them, as their `.terraform-version` does. */
function chooseForStack(pins: readonly Pin[]): DialectChoice {
  const pinned = pins.flatMap(({ selection }) => (selection?.kind === "exact" ? selection.release : []));
  const release = pinned.find(({ name, version }) => name === "terraform" && compareReleases(version, "1.13") >= 0);
  const dialect = interned({ ...(release ?? newestCompared.terraform), followsSavedPlans: true });
  return { dialect, reason: "the directory is a Terraform Stack", diagnostics: [] };
}

const chosen = new Map<string, Dialect>();

/** Tables and schemas are built once for each dialect object, so roots with equal dialects get the same one. */
function interned(dialect: Dialect): Dialect {
  const key = JSON.stringify(dialect);
  const known = chosen.get(key) ?? dialect;
  chosen.set(key, known);
  return known;
}

function byName(name: string, reason: string): DialectChoice {
  const dialect = dialectNamed(name);
  return { dialect: dialect ?? dialects.tofu, reason, diagnostics: dialect ? [] : [unknownDialect(name)] };
}

interface Evidence {
  readonly modules: ModuleLocations;
  /** The state is read once, and only if it is needed. */
  readonly writer: (tool?: Tool) => Promise<FoundWriter | undefined>;
  /** `writer` has tried to read the state, and failed. */
  readonly isUnread: () => Promise<boolean>;
  /** The root that this one follows if it has no state. */
  readonly otherRoot: (tool?: Tool) => Promise<OtherRoot | undefined>;
}

/** Other roots are searched below `directories`, which lead from the root module to the top of its repository. */
function gatherEvidence(options: ReleaseSearch, directories: readonly string[]): Evidence {
  const { env, workspace, memory, state, fallback, constraint, features, searches = new Map() } = options;
  const directory = path.resolve(options.directory);
  const dataDirectory = dataDirectoryName(env);
  // The variables that select a workspace or a data directory are meant for this root only.
  const chooseForOther = async (other: string) => chooseByEvidence({ directory: other, env: {} }, undefined, false);
  let found: Promise<FoundWriter | undefined> | undefined;
  const modules = { ...locateModules(directory, dataDirectory, memory), constraint };
  const olderRelease = async () => requiredOlderRelease(modules);
  return {
    modules,
    async writer(tool) {
      if (fallback !== undefined) return { tool: fallback.name, version: fallback.version, source: "state" };
      found ??= findWriter({ directory, dataDirectory, env, workspace, access: state, tool, features, olderRelease });
      return found;
    },
    isUnread: async () => (await found)?.isUnread === true,
    otherRoot: async (tool) => nearestOtherRoot(directories, tool, { searches, choose: chooseForOther }),
  };
}

interface ToolChoice {
  readonly tool: Tool;
  readonly reason: string;
  readonly isDefault?: boolean;
}

/** `required_version` comes late, because OpenTofu runs configurations whose constraints are about Terraform. */
async function inferTool({ modules, writer, otherRoot }: Evidence): Promise<ToolChoice> {
  const locked = toolOfLockFile(modules);
  if (locked !== undefined) return { tool: locked, reason: `the lock file is ${dialects[locked].productName}'s` };
  const found = await writer();
  const { tool, source } = found ?? {};
  if (tool !== undefined && source === "state")
    return { tool, reason: `${stateName(found)} is ${dialects[tool].productName}'s` };
  if (namesIn(modules.root, modules.memory).some((name) => /\.tofu(\.json)?$/.test(name)))
    return { tool: "tofu", reason: "the module has .tofu files" };
  const committed = (await constraintsAgainst(dialects.tofu, modules)).filter(({ isDownloaded }) => !isDownloaded);
  const other = source === "state" ? undefined : await otherRoot();
  if (
    !(other?.dialect.name === "tofu" && meetsAll(other.dialect, committed)) &&
    committed.every(({ isForTofu }) => !isForTofu) &&
    !meetsAll(dialects.tofu, committed) &&
    candidateReleases("terraform", committed).some((each) => meetsAll(each, committed))
  )
    return { tool: "terraform", reason: `required_version excludes OpenTofu ${dialects.tofu.version}` };
  if (tool !== undefined) return { tool, reason: `the backend's settings are ${dialects[tool].productName}'s` };
  if (other !== undefined) return { tool: other.dialect.name, reason: `the root ${other.directory} uses that tool` };
  return { tool: "tofu", reason: defaultDialectReason, isDefault: true };
}

function stateName(writer: FoundWriter | undefined): string {
  return writer?.isOfSibling ? "the state of another environment" : "the state";
}

function toolOfLockFile({ root, memory }: ModuleLocations): Tool | undefined {
  const text = decodeText(
    attempt(() => readIfPresent(path.join(root, ".terraform.lock.hcl"), memory)) ?? new Uint8Array(),
  );
  // Configurations for OpenTofu may name Terraform's registry for some or all of their providers.
  if (text.includes('automatically by "tofu init"')) return "tofu";
  const byRegistry = [dialects.terraform, dialects.tofu].find(({ registryHost }) => text.includes(`"${registryHost}/`));
  return byRegistry?.name ?? (text.includes('automatically by "terraform init"') ? "terraform" : undefined);
}

/** The release that last wrote the state. A root without a state follows the others. */
async function releaseInUse(
  tool: Tool,
  { writer, otherRoot }: Evidence,
  fallback: Dialect | undefined,
): Promise<Release | undefined> {
  const found = await writer(tool);
  const last = releaseOfWriter(found, tool);
  if (last !== undefined) {
    const isLowerBound =
      fallback === undefined ? last.version !== dialects.tofu.version || tool === "terraform" : fallback.isLowerBound;
    const deed = found?.source === "state" ? `last wrote ${stateName(found)}` : "set up the backend";
    return { dialect: isLowerBound ? { ...last, isLowerBound } : last, reason: `release ${found?.version} ${deed}` };
  }
  const other = found?.source === "state" ? undefined : await otherRoot(tool);
  if (other === undefined || other.isOpen === true) return undefined;
  const { version, isLowerBound } = other.dialect;
  const dialect = { ...dialects[tool], version, ...(isLowerBound && { isLowerBound }) };
  return { dialect, reason: `the root ${other.directory} uses that release` };
}
