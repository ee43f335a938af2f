import { execFileSync, spawnSync } from "node:child_process";
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { removeDirectory } from "../../support/directories.mjs";
import { writeWineBuild } from "./wine-build.js";

export const repository = fileURLToPath(new URL("../../..", import.meta.url));
const isNative = process.platform === "win32";
const windowsNode = isNative ? process.execPath : (process.env.LANDFORM_WINDOWS_NODE ?? "");
const has = (program, ...args) => spawnSync(program, args).status === 0;

/** Why Windows programs cannot run here; undefined if they can. */
export const withoutWindows = (() => {
  if (isNative) return undefined;
  if (!existsSync(windowsNode)) return "needs LANDFORM_WINDOWS_NODE";
  return has("wine", "--version") ? undefined : "wine is not installed";
})();

export const withoutGo = has("go", "version") ? undefined : "Go is not installed";

/** The path by which a Windows program finds a file of this machine. */
export function windowsPath(file) {
  return isNative ? file : `Z:${file.replaceAll("/", "\\")}`;
}

/** Windows itself, or a new wine prefix. Its directory is removed by `close`. */
export function openWindows() {
  const top = realpathSync.native(mkdtempSync(path.join(tmpdir(), "landform-windows-")));
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(?:TF_|TG_|NODE_|.*_proxy$)/i.test(name))),
    // Nothing here needs the network, so a request fails at once.
    HTTPS_PROXY: "http://127.0.0.1:9",
    TF_CLI_CONFIG_FILE: windowsPath(path.join(top, "empty.tfrc")),
    WINEPREFIX: path.join(top, "prefix"),
    WINEDEBUG: "-all",
    // Without these, wine offers to download Mono and Gecko, and adds to the desktop's menu.
    WINEDLLOVERRIDES: "mscoree,mshtml,winemenubuilder.exe=",
    LC_ALL: "C.UTF-8",
    ...(isNative && { HOME: undefined }),
  };
  writeFileSync(path.join(top, "empty.tfrc"), "");
  const installation = isNative ? repository : path.join(top, "landform");
  if (!isNative) {
    writeWineBuild(repository, installation);
    createPrefix(top, env);
  }

  /** Output goes to a file, because Node under wine cannot write to a Unix pipe. */
  function run(program, args, cwd, added = {}) {
    const log = path.join(top, "output.txt");
    const output = openSync(log, "w");
    const [file, ...words] = [...(isNative ? [] : ["wine"]), program, ...args];
    const { status } = spawnSync(file, words, {
      cwd,
      env: { ...env, ...added },
      stdio: ["ignore", output, output],
      timeout: 240_000,
    });
    closeSync(output);
    return { code: status, output: readFileSync(log, "utf8") };
  }

  const command = [windowsPath(windowsNode), windowsPath(path.join(installation, "bin", "landform"))];
  return {
    /** The words that start landform there. */
    command,
    /** The file of the library's main entry, as Windows spells it. */
    library: windowsPath(path.join(installation, "dist", "lib", "index.js")),
    /** Build one of the Go fixtures. Without optimization it compiles much sooner. */
    build(name) {
      const program = path.join(top, `${name}.exe`);
      const flags = ["-buildvcs=false", "-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w"];
      execFileSync("go", ["build", ...flags, "-o", program, `./${name}`], {
        cwd: path.join(repository, "tests", "interop", "fixtures"),
        env: { ...process.env, GOOS: "windows", GOARCH: "amd64", CGO_ENABLED: "0" },
      });
      return program;
    },
    /** A new directory with these files, whose text gets CRLF line ends. */
    directory(name, files = {}) {
      const directory = path.join(top, name);
      const write = (file, content) => {
        mkdirSync(path.dirname(path.join(directory, file)), { recursive: true });
        writeFileSync(
          path.join(directory, file),
          typeof content === "string" ? content.replaceAll("\n", "\r\n") : content,
        );
      };
      for (const [file, content] of Object.entries(files)) write(file, content);
      const start = (args, added) => run(windowsNode, [command[1], ...args], directory, added);
      return {
        path: directory,
        /** As Windows spells it. */
        name: windowsPath(directory),
        write,
        read: (file) => readFileSync(path.join(directory, file), "utf8"),
        has: (file) => existsSync(path.join(directory, file)),
        run: (program, ...args) => run(program, args, directory),
        node: (...args) => run(windowsNode, args, directory),
        start,
        /** The output of a landform command that must succeed. */
        landform(args, added = {}) {
          const { code, output } = start(args, added);
          if (code !== 0) throw new Error(`landform ${args.join(" ")} ended with ${code}:\n${output}`);
          return output;
        },
      };
    },
    close() {
      if (!isNative) for (const flag of ["-k", "-w"]) spawnSync("wineserver", [flag], { env });
      removeDirectory(top);
    },
  };
}

function createPrefix(top, env) {
  const call = (program, ...args) => execFileSync(program, args, { env, cwd: top, stdio: "ignore" });
  mkdirSync(env.WINEPREFIX);
  // The server stays between commands, and ends by itself if the tests are killed.
  call("wineserver", "-p120");
  try {
    call("wine", "wineboot", "-i");
  } catch {
    // The first start of a prefix fails now and then on a busy machine.
    call("wine", "wineboot", "-u");
  }
  call("wine", "winecfg", "-v", "win10");
  // Go programs need a function that wine 8 has only under an older name.
  const library = path.join(env.WINEPREFIX, "drive_c", "windows", "system32", "bcryptprimitives.dll");
  if (existsSync(library) || withoutGo) return;
  writeFileSync(
    path.join(top, "forward.def"),
    "LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n",
  );
  call("ld", "-m", "i386pep", "--shared", "-e", "0", "-o", library, "forward.def");
}
