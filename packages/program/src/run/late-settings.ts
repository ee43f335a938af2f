const setsEnvironment =
  /^(?:(?:const|let|var) [^=\n]+= )?(?:process\.env(?:\.\w+|\[[^\]\n]+\]) *(?:\?\?|\|\|)?=(?!=)|Object\.assign\(process\.env|(?:process\.)?loadEnvFile\(|(?:\w*dotenv\w*|require\(["']dotenv["']\))\.config\()/im;
const importedConfig = /^import \{[^}]*\bconfig(?: as (\w+))?\b[^}]*\} from ["']dotenv["']/m;
const importsOwnFile = /^import (?!type\b)(?:[^;"']*? from )?["']((?:\.|[@~]\/)[^"'\n]*(?<!\.json))["']/m;

export interface LateSetting {
  readonly line: number;
  readonly detail: string;
}

/** A statement that sets the environment above an import. `tsc` keeps that order for CommonJS, but ES modules do not. */
export function lateSetting(source: string): LateSetting | undefined {
  const config = importedConfig.exec(source);
  const found =
    setsEnvironment.exec(source) ?? (config && new RegExp(`^${config[1] ?? "config"}\\(`, "m").exec(source));
  const specifier = found && importsOwnFile.exec(source.slice(found.index))?.[1];
  if (found === null || typeof specifier !== "string") return undefined;
  return {
    line: source.slice(0, found.index).split("\n").length,
    detail: `Imports run before all other statements, so "${specifier}" is loaded without the environment variables that are set above it. Set them in a file that is imported first, as with import "dotenv/config", or move the statement below the imports.`,
  };
}
