import { escapeLine, hasErrors } from "@landform/diagnostics";
import { visitRoots } from "@landform/multi-root";
import { openProject, writeSharedTypes } from "@landform/project";
import { rootsCommand } from "./roots-command.js";

export const types = rootsCommand({
  synopsis: "types -all [options]",
  summary: "Write TypeScript declarations for every root into this directory",
  options: [],
  flags: {},
  mostArguments: 0,
  async run({ set, selection, run, say }) {
    const opened = await visitRoots(set, selection, run, async ({ name, options }) => {
      const { value: project, diagnostics } = await openProject({ ...options, partialProgramsFor: "types" });
      run.report(name, diagnostics, project.lookup);
      return hasErrors(diagnostics) ? undefined : project;
    });
    const projects = [...(opened?.values() ?? [])].filter((project) => project !== undefined);
    if (projects.length !== opened?.size) return 1;
    const { value: files, diagnostics } = await writeSharedTypes(projects, ".");
    run.report(undefined, diagnostics);
    if (hasErrors(diagnostics)) return 1;
    for (const file of files) say(`Wrote ${escapeLine(file)}\n`);
    return 0;
  },
});
