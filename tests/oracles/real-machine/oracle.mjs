// Follows docs/guides/server-operations.md on a Debian 12 with systemd, in a virtual machine without a network.
// Usage: node tests/oracles/real-machine/oracle.mjs ARCHIVE [--from OLD_ARCHIVE] [--system DIRECTORY]
// ARCHIVE is the zip file of `npm run release`. With --from, the machine installs that release, and upgrades to ARCHIVE.
// --system names a directory that keeps Debian for the next time. Needs root, x64, debootstrap, e2fsprogs, OpenSSL and QEMU.
import { execFileSync, spawn } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { temporaryDirectory, writeFiles } from "../../support/directories.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: "string" }, system: { type: "string" } },
});
const [archive] = positionals;
if (archive === undefined) throw new Error("Name the archive of a release.");

const read = (name) => fs.readFileSync(new URL(name, import.meta.url), "utf8");
const run = (program, ...args) => execFileSync(program, args, { stdio: ["ignore", "inherit", "inherit"] });
const guide = read("../../../docs/guides/server-operations.md");
const install = commandsOf("Install the server and its workers");
const scratch = temporaryDirectory();
const system = path.resolve(options.system ?? path.join(scratch, "system"));

const root = path.join(system, "root");
const image = path.join(system, "root.img");
if (!fs.existsSync(root)) installDebian();
if (!fs.existsSync(image)) createSystemDisk();
process.exitCode = (await boot(createPayloadDisk())) ? 0 : 1;

/** The shell blocks of one of the guide's sections, as one script. */
function commandsOf(heading) {
  const section = guide.split(/^## /m).find((each) => each.startsWith(`${heading}\n`));
  return Array.from(section.matchAll(/^```sh\n(.*?)^```/gms), ([, block]) => block).join("");
}

/** The guide's packages are installed here, where there is a network. */
function installDebian() {
  const basics = "systemd-sysv,udev,dbus,linux-image-cloud-amd64,curl,jq";
  const script = `debootstrap --variant=minbase --include=${basics} bookworm "$0"
    printf '#!/bin/sh\\nexit 101\\n' >"$0/usr/sbin/policy-rc.d"; chmod +x "$0/usr/sbin/policy-rc.d"
    mount -t proc proc "$0/proc"
    DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 chroot "$0" ${/^apt-get .*/m.exec(install)[0]} --no-install-recommends`;
  fs.mkdirSync(system, { recursive: true });
  run("unshare", "--mount", "--propagation=private", "sh", "-ec", script, root);
}

function createSystemDisk() {
  writeFiles(root, {
    "usr/sbin/policy-rc.d": null,
    "etc/hostname": "landform\n",
    "etc/hosts": "127.0.0.1 localhost landform landform.example.com\n",
    "etc/resolv.conf": "",
    // One disk is mounted inside another, and /tmp is a file system of its own.
    "etc/fstab": "/dev/vdb /srv ext4 defaults\nnested /srv/nested tmpfs defaults\ntmp /tmp tmpfs mode=1777\n",
    "etc/systemd/system/oracle.service": `[Unit]\nAfter=multi-user.target
[Service]\nUser=root\nExecStart=/bin/bash /srv/guest.sh\nStandardOutput=tty\nTTYPath=/dev/ttyS0\n`,
  });
  run("mkfs.ext4", "-q", "-d", root, image, "4G");
}

function createPayloadDisk() {
  const payload = path.join(scratch, "payload");
  writeFiles(payload, {
    "guest.sh": read("guest.sh"),
    "install/guide.sh": install,
    ...(options.from && { "upgrade/guide.sh": commandsOf("Upgrade the server") }),
  });
  const place = (file, step, name) => fs.cpSync(file, path.join(payload, step, `landform_${name}_linux_amd64.zip`));
  if (options.from === undefined) {
    place(archive, "install", "new");
  } else {
    place(options.from, "install", "old");
    place(archive, "upgrade", "new");
    // Release 0.11.0 has no units, so its machine starts with today's.
    fs.cpSync(new URL("../../../systemd", import.meta.url), path.join(payload, "systemd"), { recursive: true });
  }
  const [certificate, key] = ["chain.pem", "key.pem"].map((name) => path.join(payload, "install", name));
  run(
    ...["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"],
    ...[
      "-subj",
      "/CN=oracle",
      "-addext",
      "subjectAltName=DNS:landform.example.com",
      "-out",
      certificate,
      "-keyout",
      key,
    ],
  );
  const disk = path.join(scratch, "payload.img");
  run("mkfs.ext4", "-q", "-d", payload, disk, "1G");
  return disk;
}

/** Resolves to whether every check has passed. The disks keep no change. */
async function boot(payload) {
  const bootFile = (prefix) =>
    path.join(
      root,
      "boot",
      fs.readdirSync(path.join(root, "boot")).find((name) => name.startsWith(prefix)),
    );
  const parameters = [
    "root=/dev/vda rw console=ttyS0 quiet systemd.wants=oracle.service systemd.mask=getty.target",
    // Otherwise the emulator flushes its page tables at each system call, and translates each program again at each start.
    "mitigations=off norandmaps",
  ].join(" ");
  const machine = spawn(
    "qemu-system-x86_64",
    [
      ...["-accel", "tcg", "-cpu", "Nehalem", "-smp", "1", "-m", "3G", "-nic", "none"],
      ...["-nodefaults", "-display", "none", "-serial", "stdio", "-snapshot"],
      ...["-kernel", bootFile("vmlinuz"), "-initrd", bootFile("initrd"), "-append", parameters],
      ...[image, payload].flatMap((file) => ["-drive", `file=${file},format=raw,if=virtio`]),
    ],
    { stdio: ["ignore", "pipe", "inherit"], timeout: 3600_000 },
  );
  let hasPassed = false;
  for await (const line of createInterface(machine.stdout)) {
    console.log(line);
    hasPassed ||= line.endsWith("oracle: all checks have passed");
  }
  return hasPassed;
}
