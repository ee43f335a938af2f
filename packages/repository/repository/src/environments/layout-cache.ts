import path from "node:path";
import { type Environment, isConfigurationFile, isVariablesFile } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { ancestorsOf } from "@landform/system";
import { type Directory, listDirectories } from "../find/list-directories.js";
import { ModuleScanner } from "../find/module-scanner.js";
import type { TemplatePlaces } from "../units/placed-units.js";
import type { KeptFiles } from "./kept-files.js";
import { Layout } from "./layout.js";
import type { RepositoryOptions } from "./open-repository.js";
import { readUnits } from "./read-units.js";
import type { Run, RunContext } from "./run.js";

/** Loads the layout and the environments of a repository on demand, and keeps each until a file changes that it may come from. */
export class LayoutCache {
  readonly #top: string;
  readonly #options: RepositoryOptions;
  readonly #files: KeptFiles;
  readonly #context: RunContext;
  readonly #texts = new Map<string, Uint8Array>();
  #scanner: ModuleScanner;
  #directories: readonly Directory[] | undefined;
  /** The run of each Terragrunt unit, by its configuration file. */
  #units = new Map<string, Run>();
  #layout: Promise<Layout> | undefined;
  #settled: Layout | undefined;
  readonly #places = new WeakMap<Layout, TemplatePlaces>();
  readonly #environments = new Map<Run, Environment>();

  constructor(top: string, files: KeptFiles, options: RepositoryOptions) {
    this.#top = top;
    this.#options = options;
    this.#files = files;
    this.#scanner = new ModuleScanner(files);
    this.#context = { files, env: options.env, encode: (text) => this.#encode(text) };
  }

  get scanner(): ModuleScanner {
    return this.#scanner;
  }

  /** The runs of the Terragrunt units. Await `layout` first. */
  get unitRuns(): readonly Run[] {
    return [...this.#units.values()];
  }

  /** The repository's layout. It is loaded again if a file changes during the load. */
  async layout(): Promise<Layout> {
    for (;;) {
      this.#layout ??= this.#load();
      const loading = this.#layout;
      const layout = await loading;
      if (loading !== this.#layout) continue;
      this.#settled = layout;
      return layout;
    }
  }

  environmentsOf(runs: readonly Run[]): readonly Environment[] {
    return runs.map((run) => this.#environmentOf(run));
  }

  /** Where the stack files put their templates. Undefined if the repository has no Terragrunt files. */
  templatePlacesOf(layout: Layout): TemplatePlaces | undefined {
    return this.#places.get(layout);
  }

  /** Drop what may come from the file or directory at the absolute path `changed`. */
  invalidate(changed: string): void {
    const relisted = ancestorsOf(changed).filter((directory) => this.#files.listAgain(directory));
    const paths = this.#files.forget(changed);
    if (relisted.length > 0) this.#resetCaches();
    else for (const each of paths) this.#dropReadersOf(each);
  }

  #resetCaches(): void {
    this.#scanner = new ModuleScanner(this.#files);
    this.#directories = undefined;
    this.#units = new Map();
    this.#texts.clear();
    this.#dropLayout();
  }

  #dropLayout(): void {
    this.#layout = undefined;
    this.#settled = undefined;
    this.#environments.clear();
  }

  #dropReadersOf(file: string): void {
    const directory = path.dirname(file);
    const hasNewOutline = isConfigurationFile(file) && !this.#scanner.scan(directory).isCurrent();
    if (hasNewOutline) this.#scanner.forget(directory);
    const count = this.#units.size;
    this.#units = new Map([...this.#units].filter(([, run]) => !run.filesRead.includes(file)));
    const isDescription = this.#units.size < count || (this.#settled?.filesRead.has(file) ?? true);
    if (hasNewOutline || isDescription || isVariablesFile(file)) this.#dropLayout();
    for (const run of this.#environments.keys()) {
      const isCopied = run.directory === directory && run.module !== directory;
      if (isCopied || run.filesRead.includes(file)) this.#environments.delete(run);
    }
  }

  async #load(): Promise<Layout> {
    const exclusions = { exclude: [], searchesHidden: this.#options.searchesHidden === true };
    this.#directories ??= listDirectories(this.#top, exclusions, new DiagnosticList(), this.#files);
    const directories = this.#directories;
    const scanner = this.#scanner;
    const search = { top: this.#top, files: this.#files, env: this.#options.env, unitReader: this.#options.unitReader };
    const { runs, places } = await readUnits(directories, this.#units, search);
    const layout = new Layout(this.#top, directories, runs, scanner, this.#options);
    if (places) this.#places.set(layout, places);
    for (const file of places?.filesRead ?? []) layout.filesRead.add(file);
    for (const file of layout.filesRead) this.#files.watch(file);
    return layout;
  }

  #environmentOf(run: Run): Environment {
    const environment = this.#environments.get(run) ?? run.describe(this.#context);
    this.#environments.set(run, environment);
    return environment;
  }

  #encode(text: string): Uint8Array {
    const bytes = this.#texts.get(text) ?? new TextEncoder().encode(text);
    this.#texts.set(text, bytes);
    return bytes;
  }
}
