import { execFileSync } from "node:child_process";
import { cpSync, rmSync } from "node:fs";
import path from "node:path";
import { openAll } from "landform";
import { cleanEnvironment, sandbox } from "../../support/sandbox.js";
import type { startOci } from "../../support/servers/oci.mjs";

export type Bucket = Awaited<ReturnType<typeof startOci>>;
export type World = ReturnType<typeof createWorld>;

/** Contents by path. Null deletes a file. */
type Files = Readonly<Record<string, string | null>>;

const environments = `
root "*" {
  for_each  = ["dev"]
  workspace = each.key
}
`;

/** An empty Git repository whose roots have the environment `dev`, and their states in `bucket`. */
export function createWorld(bucket: Bucket, onFinished: (clean: () => void) => void) {
  bucket.objects.clear();
  const [box, outside, copies] = [sandbox({}, onFinished), sandbox({}, onFinished), sandbox({}, onFinished)];
  const env = cleanEnvironment({
    ...bucket.env,
    HOME: outside.directory,
    XDG_STATE_HOME: outside.directory,
    GIT_CONFIG_NOSYSTEM: "1",
    LANDFORM_DIALECT: "terraform-1.15",
  });
  const git = (...words: string[]) =>
    execFileSync(
      "git",
      ["-c", "user.name=a", "-c", "user.email=a@example.test", "-c", "maintenance.auto=0", ...words],
      {
        cwd: box.directory,
        env,
        encoding: "utf8",
      },
    ).trim();
  git("init", "--quiet", "--template=", "--initial-branch=main");
  box.write({ ".gitignore": ".terraform*\n", "landform.roots.hcl": environments });

  const keyOf = (root: string) => root.replace(/(.*)@(.*)/, "tf-state-env/$2/$1.tfstate");
  const state = (root: string): string | undefined => bucket.objects.get(keyOf(root))?.body.toString();
  const commit = (files: Files) => {
    for (const [name, text] of Object.entries(files)) {
      if (text === null) rmSync(path.join(box.directory, name), { recursive: true });
      else box.write({ [name]: text });
    }
    git("add", "--all");
    git("commit", "--quiet", "--message=Change files");
  };
  return {
    bucket,
    directory: box.directory,
    /** For files that are not part of the repository. */
    outside,
    env,
    git,
    commit,
    state,
    /** The files of a root with these blocks. */
    root: (name: string, ...blocks: string[]) => ({ [`${name}/main.tf`]: [bucket.block(name), ...blocks].join("\n") }),
    /** The roots file with these further blocks. */
    rootsFile: (...blocks: string[]) => ({ "landform.roots.hcl": [environments, ...blocks].join("\n") }),
    /** Commit the files, and apply all environments. */
    async deploy(files: Files) {
      commit(files);
      await (await openAll({ directory: box.directory, env })).apply();
    },
    /** The result brings back the files and the bucket as they are now. */
    snapshot(): () => void {
      const objects = [...bucket.objects];
      const copyOf = (directory: string) => path.join(copies.directory, path.basename(directory));
      const directories = [box.directory, outside.directory];
      for (const directory of directories) cpSync(directory, copyOf(directory), { recursive: true });
      return () => {
        bucket.objects.clear();
        for (const [key, object] of objects) bucket.objects.set(key, object);
        for (const directory of directories) {
          rmSync(directory, { recursive: true });
          cpSync(copyOf(directory), directory, { recursive: true, preserveTimestamps: true });
        }
      };
    },
    storeState(root: string, text: string | Uint8Array) {
      bucket.objects.set(keyOf(root), { body: Buffer.from(text), etag: crypto.randomUUID(), headers: {} });
    },
    /** The names of the managed resources in a root's state. */
    objects: (root: string): string[] =>
      JSON.parse(state(root) ?? '{"resources":[]}').resources.flatMap(({ mode, name }) =>
        mode === "managed" ? name : [],
      ),
  };
}
