import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import type { ModuleNode, ModuleRequest, ResolvedModule } from "@landform/config";
import { Limiter } from "@landform/dag";
import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { AnswerCache, SharedDownloads } from "@landform/installer";
import { openModuleInstaller, openProject, type Project, withLocalModules } from "@landform/project";
import type { ModuleFetcher, RootSource } from "../root-source.js";
import { readsState } from "./remote-states.js";

type Options = RootSource["options"];

/** Downloads the modules that roots call but have not installed, each once for all roots. Call `close` afterwards. */
export class RemoteModules implements ModuleFetcher {
  readonly #signal: AbortSignal;
  readonly #downloads: SharedDownloads | undefined;
  readonly #fetched = new AnswerCache<ResolvedModule | undefined>({ keeps: (module) => module !== undefined });
  readonly #searched = new Map<string, Promise<boolean>>();
  readonly #fetching = new Limiter(1);
  #attempts = 0;
  #store: { readonly directory: string; readonly downloads: SharedDownloads } | undefined;

  /** Give `downloads` a directory for modules, because the fetched ones are not installed in any root. */
  constructor(signal: AbortSignal, downloads?: SharedDownloads) {
    this.#downloads = downloads;
    this.#signal = signal;
  }

  async resolve(request: ModuleRequest, options: Options): Promise<ResolvedModule | "unrelated" | undefined> {
    const module = await this.#fetch(request, options);
    return module && ((await this.#mayReadState(module.directory, options)) ? module : "unrelated");
  }

  /** Whether the module in `directory`, or one that it calls, may read a remote state. */
  #mayReadState(directory: string, options: Options): Promise<boolean> {
    const key = JSON.stringify([options.dialect.name, directory]);
    const found = this.#searched.get(key) ?? this.#search(directory, options);
    this.#searched.set(key, found);
    return found;
  }

  async close(): Promise<void> {
    if (this.#store) await rm(this.#store.directory, { recursive: true, force: true });
  }

  async #search(directory: string, options: Options): Promise<boolean> {
    const { dialect, env = {} } = options;
    const resolveModule = withLocalModules((request: ModuleRequest) => this.#fetch(request, options));
    const { value: project } = await openProject({ directory, dialect, env, resolveModule });
    return project.loadErrors.length > 0 || hasUnresolvedModuleCall(project.root, project) || readsState(project.root);
  }

  #fetch(request: ModuleRequest, options: Options): Promise<ResolvedModule | undefined> {
    const { call } = request;
    const key = JSON.stringify([options.dialect.name, call.source, call.versionConstraint?.constraint]);
    const install = async (): Promise<ResolvedModule | undefined> => {
      const directory = this.#store?.directory ?? (await mkdtemp(path.join(tmpdir(), "landform-modules-")));
      this.#store ??= { directory, downloads: this.#downloads ?? new SharedDownloads(directory) };
      const folder = `modules-${this.#attempts++}`;
      const own = { ...this.#store, folder, installed: new Map(), mayFetch: true, signal: this.#signal };
      const installer = await openModuleInstaller({ ...options, ...own });
      return installer.resolveModule({ ...request, path: [call.name] }, new DiagnosticList());
    };
    return this.#fetched.get(key, () => this.#fetching.run(install));
  }
}

/** Whether a module below `node` is missing, or has a source or version that depends on a variable. */
function hasUnresolvedModuleCall({ module, children }: ModuleNode, project: Project): boolean {
  const isComputed = (range: SourceRange | undefined): boolean => {
    const bytes = range && project.sources.get(range.filename)?.subarray(range.start.byte, range.end.byte);
    return /\b(?:var|local)\./.test(Buffer.from(bytes ?? []).toString());
  };
  return [...module.moduleCalls.values()].some(({ name, sourceRange, versionConstraint }) => {
    const child = children.get(name);
    return (
      !child || [sourceRange, versionConstraint?.range].some(isComputed) || hasUnresolvedModuleCall(child, project)
    );
  });
}
