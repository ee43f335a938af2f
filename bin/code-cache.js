"use strict";
// V8's compiled code for the bundles. A cache holds the functions that have run, and suits only one Node version and one
// set of flags, so the package cannot ship it: the first successful run of each command adds to it.
const fs = require("node:fs");
const path = require("node:path");

/**
 * Open the cache for `command`. It is beside the bundles if that folder is writable or already has the command, and
 * otherwise in the user's cache directory. Every failure is ignored, because it only costs time.
 */
function openCodeCache(dist, command, env) {
  const beside = path.join(dist, "code-cache", variantOf(env));
  const hasCommand = fs.existsSync(path.join(beside, markerOf(command)));
  if (hasCommand || isWritable(dist)) return cacheIn(beside, command, hasCommand, env);
  return openUserCodeCache(`${dist} ${fs.statSync(path.join(dist, "main.cjs")).ctimeMs}`, command, env);
}

/**
 * The cache in the user's cache directory. V8 compares only the length of a source with its cache, so each `installation`
 * needs a folder of its own. `shipped` gives the files of a cache that came with the installation.
 */
function openUserCodeCache(installation, command, env, shipped = () => undefined) {
  const root = userCacheDirectory(env);
  if (root === undefined) return { read: shipped, update() {} };
  const directory = path.join(root, "landform", "code-cache", `${variantOf(env)}-${hash(installation)}`);
  const hasCommand = fs.existsSync(path.join(directory, markerOf(command))) || shipped(markerOf(command)) !== undefined;
  const { read, update } = cacheIn(directory, command, hasCommand, env);
  return { read: (name) => (fs.existsSync(path.join(directory, name)) ? read(name) : shipped(name)), update };
}

function variantOf(env) {
  return `${process.version}-${process.arch}-${hash(`${process.execArgv} ${env.NODE_OPTIONS ?? ""}`)}`;
}

function markerOf(command) {
  return `${command}.command`;
}

function cacheIn(directory, command, hasCommand, env) {
  return {
    read(name) {
      try {
        return readBriefly(path.join(directory, name));
      } catch {
        return undefined;
      }
    },
    /** `scripts` maps the name of each loaded bundle to its `vm.Script`. */
    update(scripts) {
      const writesAll = !hasCommand || env.LANDFORM_WRITE_CODE_CACHE === "1";
      const stale = [...scripts].filter(([, script]) => writesAll || script.cachedDataRejected !== false);
      if (stale.length === 0) return;
      try {
        fs.mkdirSync(directory, { recursive: true });
        for (const [name, script] of stale) replaceFile(path.join(directory, name), script);
        fs.writeFileSync(path.join(directory, markerOf(command)), "");
      } catch {
        // The next run compiles the bundles again.
      }
    },
  };
}

/**
 * Memory that a process touches for the first time costs more than the read that fills it. V8 copies each source and
 * each cache, so all are read into this buffer. Only the part that is used takes memory.
 */
const sharedBuffer = Buffer.allocUnsafeSlow(4 * 1024 * 1024);

/** The bytes of `file` between the ASCII texts `before` and `after`. They are valid only until the next call. */
function readBriefly(file, before = "", after = "") {
  const descriptor = fs.openSync(file, "r");
  try {
    const size = before.length + fs.fstatSync(descriptor).size + after.length;
    const bytes = size <= sharedBuffer.length ? sharedBuffer : Buffer.allocUnsafeSlow(size);
    let end = bytes.write(before);
    for (let count = -1; count !== 0 && end < size - after.length; end += count)
      count = fs.readSync(descriptor, bytes, end, size - after.length - end);
    return bytes.subarray(0, end + bytes.write(after, end));
  } finally {
    fs.closeSync(descriptor);
  }
}

function replaceFile(file, script) {
  const staged = `${file}.${process.pid}`;
  const descriptor = fs.openSync(staged, "wx");
  try {
    fs.writeFileSync(descriptor, script.createCachedData());
    // A cache that a power failure left incomplete could crash V8.
    fs.fdatasyncSync(descriptor);
    fs.renameSync(staged, file);
  } finally {
    fs.closeSync(descriptor);
    fs.rmSync(staged, { force: true });
  }
}

function isWritable(directory) {
  try {
    fs.accessSync(directory, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** A cache is code that will run, so a directory that belongs to another user is not used. */
function userCacheDirectory(env) {
  const root = [env.XDG_CACHE_HOME, env.LOCALAPPDATA, env.HOME].find((name) => name && path.isAbsolute(name));
  if (root === undefined) return undefined;
  try {
    if (process.getuid !== undefined && fs.statSync(root).uid !== process.getuid()) return undefined;
  } catch {
    return undefined;
  }
  return root === env.HOME ? path.join(root, ".cache") : root;
}

/** FNV-1a. Loading `node:crypto` would take longer than the cache saves. */
function hash(text) {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return (value >>> 0).toString(36);
}

module.exports = { openCodeCache, openUserCodeCache, readBriefly, userCacheDirectory };
