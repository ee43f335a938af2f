import { landformVersion } from "@landform/system";

/** The tracked files of a folder in `examples`, by their paths. scripts/inline-examples.ts replaces each call. */
declare function inlineExample(name: string): Readonly<Record<string, string>>;

/** A project that `landform new` can write. */
export interface Template {
  readonly name: string;
  readonly summary: string;
  readonly files: () => Readonly<Record<string, string>>;
  /** What the user must do before the commands work. */
  readonly preparation?: string;
  /** The way to the first apply, from the project's directory. */
  readonly commands: (program: string) => readonly string[];
  readonly closingNote?: (program: string) => string;
}

const tarball = `landform-${landformVersion}.tgz`;

export const templates: readonly Template[] = [
  {
    name: "hcl",
    summary: "a small configuration in HCL, which needs no account",
    files: () => inlineExample("quickstart"),
    commands: (program) => [`${program} init`, `${program} apply`],
  },
  {
    name: "typescript",
    summary: "a small configuration in TypeScript, which needs no account",
    files: () => inlineExample("typescript"),
    commands: (program) => [`${program} init`, `${program} apply`],
    closingNote: (program) => `After init, "${program} types" gives your editor the types.`,
  },
  {
    name: "aws",
    summary: "a serverless project in TypeScript, with environments, tests and a pipeline",
    files: () => inlineExample("aws-starter"),
    preparation: `Two steps come first:

1. Name your state bucket and its region in main.tf.ts.
2. Install landform's tarball, which the tests import. Copy ${tarball}
   into the project, from a release or from "npm pack" in landform's clone.`,
    commands: (program) => [
      `npm install -D ./${tarball}`,
      `${program} init -all`,
      "npm run check",
      "npm test",
      `${program} -root=@dev apply`,
    ],
    closingNote: () => "The last command creates resources in your AWS account, with a public API.",
  },
];
