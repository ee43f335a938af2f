// @module-tag long
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { dialects } from "@landform/dialect";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { ServiceHosts } from "../../services/service-hosts.js";
import { listRemoteRefs } from "../git-refs.js";
import { ModuleSources } from "../module-sources.js";

function repositoryAt(directory: string) {
  const settings = ["-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "maintenance.auto=false"];
  const git = (...words) =>
    execFileSync("git", ["-C", directory, ...settings, ...words])
      .toString()
      .trim();
  const commit = (text) => {
    fs.writeFileSync(path.join(directory, "main.tf"), text);
    git("add", ".");
    git("commit", "-qm", text);
    git("tag", "-fam", "release", "v1");
    return git("rev-parse", "HEAD");
  };
  return { git, commit };
}

/** The repository that each test copies, and its only commit. */
let original = "";
let first = "";

function createOriginal() {
  original = fs.mkdtempSync(path.join(tmpdir(), "module-cache-"));
  const at = (name) => path.join(original, name);
  const { git, commit } = repositoryAt(original);
  git("init", "-qb", "main", "--template=");
  fs.writeFileSync(at("run.sh"), "one\r\ntwo\r\n", { mode: 0o755 });
  fs.symlinkSync("run.sh", at(".link"));
  fs.mkdirSync(at(".hg"));
  fs.writeFileSync(at(".hg/committed"), "");
  first = commit("first");
  return () => fs.rmSync(original, { recursive: true });
}

/** A repository with the tag `v1`, and a cache. `install` is one `init` of a new root. */
function setUp() {
  const top = fs.mkdtempSync(path.join(tmpdir(), "module-cache-"));
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
  const at = (...parts) => path.join(top, ...parts);
  fs.cpSync(original, at("repository"), { recursive: true, verbatimSymlinks: true });
  const { git, commit } = repositoryAt(at("repository"));
  const env = { ...process.env, LANDFORM_MODULE_CACHE_DIR: at("cache") };
  const logged = [];
  const log = { debug: (line) => logged.push(line) };
  const sources = () =>
    new ModuleSources(
      new ServiceHosts({ dialect: dialects.terraform, env }),
      env,
      undefined,
      undefined,
      undefined,
      log,
    );
  const install = async (address, pin?) => {
    const directory = path.join(fs.mkdtempSync(at("root-")), "module");
    const onFetched = vi.fn();
    const problem = await sources().fetch(address, directory, pin && { ...pin, onFetched });
    if (problem !== undefined) return { problem };
    const text = fs.readFileSync(path.join(directory, "main.tf"), "utf8");
    return {
      directory,
      content: onFetched.mock.lastCall?.[0],
      text,
      isClone: fs.existsSync(path.join(directory, ".git/config")),
    };
  };
  const cachedFiles = () =>
    fs
      .readdirSync(at("cache"), { recursive: true })
      .map((name) => at("cache", name))
      .filter((file) => fs.lstatSync(file).isFile());
  const removeRepository = () => fs.rmSync(at("repository"), { recursive: true });
  return {
    at,
    env,
    git,
    commit,
    logged,
    sources,
    install,
    cachedFiles,
    removeRepository,
    url: `git::file://${at("repository")}`,
  };
}

describe.skipIf(process.platform === "win32")("the module cache", () => {
  beforeAll(createOriginal);

  it.each(["", "?ref=v1", "?ref=main", "?ref=v1&depth=1"])("follows the name in %j", async (query) => {
    const { url, install, commit } = setUp();
    expect(await install(url + query)).toMatchObject({ text: "first", isClone: true });
    expect(await install(url + query)).toMatchObject({ text: "first", isClone: false });
    commit("second");
    expect(await install(url + query)).toMatchObject({ text: "second", isClone: true });
  });

  it.each([40, 8])("needs no repository for a commit of %i digits", async (length) => {
    const { url, install, removeRepository } = setUp();
    const address = `${url}?ref=${first.slice(0, length)}`;
    fs.appendFileSync(`${(await install(address)).directory}/main.tf`, " edited");
    removeRepository();
    fs.appendFileSync(`${(await install(address)).directory}/main.tf`, " edited");
    const { directory, text } = await install(address);
    expect(text).toBe("first");
    expect(fs.statSync(`${directory}/run.sh`).mode & 0o100).toBe(0o100);
    expect(fs.readlinkSync(`${directory}/.link`)).toBe("run.sh");
    expect(fs.readdirSync(`${directory}/.hg`)).toEqual(["committed"]);
    expect(execFileSync("git", ["-C", directory, "rev-parse", "HEAD"]).toString().trim()).toBe(first);
  });

  it.each([
    { key: "core.autocrlf", value: "true", want: { text: "lines\r\n", isLink: true } },
    { key: "core.symlinks", value: "false", want: { text: "lines\n", isLink: false } },
  ])("keeps the files of a user with $key apart", async ({ key, value, want }) => {
    const { url, install, commit, env } = setUp();
    const address = `${url}?ref=${commit("lines\n")}`;
    await install(address);
    Object.assign(env, { GIT_CONFIG_COUNT: "1", GIT_CONFIG_KEY_0: key, GIT_CONFIG_VALUE_0: value });
    const { text, directory } = await install(address);
    expect({ text, isLink: fs.lstatSync(`${directory}/.link`).isSymbolicLink() }).toEqual(want);
    Object.assign(env, { GIT_CONFIG_COUNT: "0" });
    expect(await install(address)).toMatchObject({ text: "lines\n", isClone: false });
  });

  it("reports a tag that is gone", async () => {
    const { url, install, git } = setUp();
    await install(`${url}?ref=v1`);
    git("tag", "-d", "v1");
    expect((await install(`${url}?ref=v1`)).problem?.message).toContain("pathspec 'v1'");
  });

  it("gives a lock the content that a download has, and only that", async () => {
    const { url, install, commit, removeRepository } = setUp();
    const { hash, files } = (await install(`${url}?ref=v1`, {})).content;
    expect((await install(`${url}?ref=v1`, {})).content).toEqual({ hash, files, commit: first, isBranch: false });
    commit("second");
    await install(`${url}?ref=v1`);
    removeRepository();
    expect(await install(`${url}?ref=v1`, { hash, commit: first })).toMatchObject({ text: "first" });
    expect(await install(`${url}?ref=v1`, { hash: "m1:other", commit: first })).toHaveProperty("problem");
  });

  it("has a locked release without its registry", async () => {
    const { url, install, sources, at, removeRepository } = setUp();
    const module = { hostname: "example.com", namespace: "a", name: "b", targetSystem: "c" };
    const location = { kind: "indirect", source: { address: url, subdirectory: "inner" } };
    await sources().fetchRelease({ module, version: "1.0.0" }, location, at("one/module"));
    const pin = { hash: (await install(url, {})).content.hash, onFetched: () => {} };
    removeRepository();
    expect(await sources().takeCachedRelease({ module, version: "1.0.0" }, at("two/module"), pin)).toBe("inner");
    expect(await sources().takeCachedRelease({ module, version: "2.0.0" }, at("three/module"), pin)).toBeUndefined();
  });

  it.each(["address", "registry"])("finds a locked commit by its %s, although another has its hash", async (way) => {
    const { url, install, sources, at, git, removeRepository } = setUp();
    const module = { hostname: "example.com", namespace: "a", name: "b", targetSystem: "c" };
    const release = { module, version: "1.0.0" };
    await sources().fetchRelease(release, { kind: "indirect", source: { address: url, subdirectory: "" } }, at("a/m"));
    const { hash } = (await install(url, {})).content;
    fs.chmodSync(at("repository/run.sh"), 0o644);
    git("commit", "-qam", "mode");
    const second = git("rev-parse", "HEAD");
    const isExecutable = async (commit) => {
      const directory = path.join(fs.mkdtempSync(at("root-")), "module");
      const pin = { hash, commit, onFetched: () => {} };
      const isCached = way === "registry" && (await sources().takeCachedRelease(release, directory, pin)) !== undefined;
      if (!isCached) await sources().fetch(url, directory, pin);
      return (fs.statSync(`${directory}/run.sh`).mode & 0o100) !== 0;
    };
    expect(await isExecutable(second)).toBe(false);
    removeRepository();
    expect([await isExecutable(first), await isExecutable(second)]).toEqual([true, false]);
  });

  it("lists refs outside a checkout whose own settings make that fail", async () => {
    const { url, install, at, env } = setUp();
    execFileSync("git", ["init", "-q", at("checkout")]);
    execFileSync("git", ["-C", at("checkout"), "config", `url.file://${at("nowhere")}.insteadOf`, url.slice(5)]);
    const git = execFileSync("sh", ["-c", "command -v git"]).toString().trim();
    fs.mkdirSync(at("bin"));
    const script = `#!/bin/sh\ncase "$*" in *ls-remote*) cd '${at("checkout")}';; esac\nexec '${git}' "$@"\n`;
    fs.writeFileSync(at("bin/git"), script, { mode: 0o755 });
    env.PATH = `${at("bin")}:${env.PATH}`;
    await install(`${url}?ref=v1`);
    expect(await install(`${url}?ref=v1`)).toMatchObject({ text: "first", isClone: false });
    expect([...(await listRemoteRefs(url, env)).tags.keys()]).toEqual(["v1"]);
  });

  it("logs the reason for each miss, and no hit", async () => {
    const { url, install, commit, logged, removeRepository } = setUp();
    await install(`${url}?ref=v1`);
    await install(`${url}?ref=v1`);
    const second = commit("second");
    await install(`${url}?ref=v1`);
    await install(`${url}?ref=v1`, { hash: "m1:other", commit: first });
    removeRepository();
    await install(`${url}?ref=v1`);
    expect(logged.map((line) => line.replace(/^Module cache: miss for \S+repository at v1, because /, ""))).toEqual([
      "this address is not cached for this umask and these Git settings",
      `the commit ${second} is not cached for this umask and these Git settings`,
      "its cached files do not have the locked hash",
      "git ls-remote failed, also outside any repository",
    ]);
  });

  it("asks a registry whether its own archive has changed", async () => {
    const { git, sources, at } = setUp();
    git("archive", "-o", at("module.zip"), "HEAD");
    const conditions = [];
    const server = createServer(({ headers }, response) => {
      conditions.push(headers["if-none-match"]);
      response.writeHead(headers["if-none-match"] ? 304 : 200, { etag: '"1"' }).end(fs.readFileSync(at("module.zip")));
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const release = {
      module: { hostname: "example.com", namespace: "a", name: "b", targetSystem: "c" },
      version: "1.0.0",
    };
    const location = { kind: "direct", url: new URL(`http://127.0.0.1:${server.address().port}/b`), needsToken: false };
    for (const root of ["one", "two"]) await sources().fetchRelease(release, location, at(root, "module"));
    expect(conditions).toEqual([undefined, '"1"']);
    expect(fs.readFileSync(at("two/module/main.tf"), "utf8")).toBe("first");
  });

  it.each([
    { damage: "an edited file", ending: "main.tf", edit: (file) => fs.writeFileSync(file, "other") },
    { damage: "other line ends", ending: "run.sh", edit: (file) => fs.writeFileSync(file, "one\ntwo\n") },
    { damage: "another mode", ending: "run.sh", edit: (file) => fs.chmodSync(file, 0o644) },
    { damage: "a missing file", ending: "run.sh", edit: (file) => fs.rmSync(file) },
    { damage: "an added file", ending: "main.tf", edit: (file) => fs.writeFileSync(`${file}.json`, "{}") },
    { damage: "cut records", ending: ".record", edit: (file) => fs.truncateSync(file, 80) },
  ])("replaces an entry with $damage", async ({ ending, edit }) => {
    const { url, install, cachedFiles } = setUp();
    await install(`${url}?ref=${first}`);
    for (const file of cachedFiles().filter((each) => each.endsWith(ending))) edit(file);
    expect(await install(`${url}?ref=${first}`)).toMatchObject({ text: "first", isClone: true });
    expect(await install(`${url}?ref=${first}`)).toMatchObject({ text: "first", isClone: false });
  });

  it("downloads if the cache cannot be written", async () => {
    const { url, install, at } = setUp();
    fs.writeFileSync(at("cache"), "");
    expect(await install(url)).toMatchObject({ text: "first" });
  });

  it("is filled by several runs at once", async () => {
    const { url, install } = setUp();
    const results = await Promise.all([1, 2, 3, 4].map(() => install(url)));
    expect(results.map(({ text }) => text)).toEqual(["first", "first", "first", "first"]);
    expect(await install(url)).toMatchObject({ text: "first", isClone: false });
  });

  it("deletes its own entries after 30 days without use", async () => {
    const { url, install, commit, at, cachedFiles } = setUp();
    await install(`${url}?ref=${first}`);
    await install(`${url}?ref=${commit("second")}`);
    const folder = at("cache/landform-modules-v1");
    for (const place of [at("cache"), folder]) fs.writeFileSync(path.join(place, "notes.tf"), "mine");
    const longAgo = new Date(Date.now() - 31 * 24 * 60 * 60 * 1000);
    for (const name of [...fs.readdirSync(folder), "../notes.tf"])
      fs.utimesSync(path.join(folder, name), longAgo, longAgo);
    await install(`${url}?ref=${first}`);
    const texts = cachedFiles().flatMap((file) => (file.endsWith(".tf") ? fs.readFileSync(file, "utf8") : []));
    expect(texts.sort()).toEqual(["first", "mine", "mine"]);
  });

  it.each([
    { has: "an entity tag", want: [200, 304, 200, 200] },
    { has: "nothing", want: [200, 200, 200] },
    { has: "a checksum", want: [200] },
  ])("asks for an archive that has $has, and stores no credential", async ({ has, want }) => {
    const { git, commit, at, install, cachedFiles } = setUp();
    const pack = () => git("archive", "-o", at("module.zip"), "HEAD");
    const digest = () =>
      createHash("sha256")
        .update(fs.readFileSync(at("module.zip")))
        .digest("hex");
    const statuses = [];
    const server = createServer((request, response) => {
      const etag = `"${digest()}"`;
      statuses.push(request.headers["if-none-match"] === etag ? 304 : 200);
      response
        .writeHead(statuses.at(-1), has === "an entity tag" ? { etag } : {})
        .end(fs.readFileSync(at("module.zip")));
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    pack();
    const checksum = has === "a checksum" ? `&checksum=${digest()}` : "";
    const address = `http://user:hunter2@127.0.0.1:${server.address().port}/module.zip?token=hunter2${checksum}`;
    const texts = [(await install(address)).text, (await install(address)).text];
    commit("second");
    pack();
    texts.push((await install(address)).text);
    expect(texts).toEqual(["first", "first", checksum ? "first" : "second"]);
    expect(statuses).toEqual(want);
    expect(cachedFiles().filter((file) => fs.readFileSync(file, "utf8").includes("hunter2"))).toEqual([]);
  });
});
