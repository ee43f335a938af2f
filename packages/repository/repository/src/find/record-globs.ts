import { asString, withoutMarks } from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";

/** Wrap `fileset`, so that `record` gets its directory and its pattern. Only those show that a deleted file was read. */
export function functionsRecordingGlobs(table: FunctionTable, record: (...parts: string[]) => void): FunctionTable {
  return {
    names: () => table.names(),
    get(name, dialect) {
      const found = table.get(name, dialect);
      if (found === undefined || !/^(?:core::)?fileset$/.test(name)) return found;
      return {
        ...found,
        call(args, type) {
          if (args.every(({ kind }) => kind === "known"))
            record(...args.map((each) => asString(withoutMarks(each).value)));
          return found.call(args, type);
        },
      };
    },
  };
}
