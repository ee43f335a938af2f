// Passwords that are known by their position: after an option, in the arguments of a common program, or in a driver's address.

import { isNamedSecret } from "./secret-names.js";

/** What separates two arguments in a script or in a JSON array, with the second one's opening quote. */
const gap = String.raw`(?:(?:[ \t]|\\\r?\n){1,40}(?:\\?["'])?|",\s{0,40}")`;
/** The first character of a literal argument, and not of a variable, a placeholder, an option or an operator. */
const literal = String.raw`[^\s"'\x60$<>|&;{(\\-]`;
/** Any further arguments of the same command. */
const others = String.raw`(?:[^\n|;&]|(?<=\\\r?)\n){0,200}?`;

/** Short options mean something else in each program: `-p` is also a port, and an option of `mkdir`. */
const passwordOptions = [
  ["(?<!(?:lib|log|etc)/)mysql[a-z]*|mariadb", `-p["']?(?![\\d.]+:\\d)`],
  ["sshpass", `-p(?:${gap})?(?!\\d{1,5} )`],
  ["(?:docker|podman|buildah|skopeo|oras|registry|az|acr|oc|cf) login", `-p${gap}`],
  ["mongo(?:sh|dump|restore|import|export)?|cqlsh|useradd|usermod", `-p${gap}(?![\\d.]+:\\d)`],
  ["sqlcmd|bcp|mosquitto_[ps]ub|ipmitool", `-P${gap}`],
  ["(?:redis|valkey)-cli", `-a${gap}`],
  ["ldap[a-z]+", `-w${gap}`],
  ["htpasswd", `-[a-zA-Z]{0,4}b[a-zA-Z]{0,4} \\S+ \\S+${gap}`],
  ["rabbitmqctl", `(?:add_user|change_password) \\S+${gap}`],
  ["openssl", "pass:"],
  ["smbclient", String.raw`-U \S{1,80}%`],
  ["mysqladmin", `password${gap}`],
  ["sqlplus|expdp|impdp|rman", String.raw`\w+/(?![\w/]*\.sql)`],
].map(([programs, option]) => String.raw`\b(?:${programs})(?=[\s"])${others}[\s"']${option}${literal}`);

const otherPositions = Object.values({
  pipedToChpasswd: String.raw`\w:${literal}[^\n|]{0,100}\| ?(?:sudo )?\S{0,20}chpasswd\b`,
  inputOfChpasswd: String.raw`\bchpasswd ?<<(?:< ?["']?|.{1,20}\n)[\w.-]+:${literal}`,
  pipedToLogin: String.raw`\becho(?: -n)?${gap}${literal}[^\n|]{0,100}\|${others}(?:passwd\b${others} --|--password-)stdin`,
  windowsUser: String.raw`\bnet user \S+${gap}(?![/*])${literal}`,
  powerShell: `\\bConvertTo-SecureString(?: -String| -AsPlainText)*${gap}${literal}`,
  sqlUser: String.raw`\b(?:IDENTIFIED (?:WITH \w+ )?BY|identified by|PASSWORD|(?:with|encrypted|login) password) '${literal}`,
  redisSetting: `\\b(?:requirepass|masterauth)${gap}${literal}`,
  goDriver: String.raw`\w:${literal}[^\s:]{0,100}@(?:(?:tcp[46]?|unix|cloudsql[\w-]*)?\(|/\w)`,
  oracleDriver: String.raw`\boracle:\w+:\w+/${literal}\S{0,100}@`,
  oracleEasyConnect: String.raw`(?<![\w./-])\w+/${literal}[^\s/]{0,100}@(?://\w|[\w.-]+:\d+[/:]\w)`,
});

const positions = [...passwordOptions, ...otherPositions].map((source) => new RegExp(source));
const optionWithValue = new RegExp(String.raw`(?<![^\s"'])--?(\w[\w.-]{1,60})(?=${gap}(${literal}[^\s"']{0,40}))`, "g");

/** Options that take no value, such as `--password-stdin`, or that take the name of a secret. */
const takesNoSecret =
  /^(?:no|ask|skip|with|use|enable|disable|generate)-|-stdin$|^(?:.*-)?secrets$|^(?:secret|pass-credentials)$/;

/** Whether `text` has a password in a command line or in the address of a database driver. */
export function hasPositionalSecret(text: string): boolean {
  return (
    positions.some((position) => position.test(text)) ||
    [...text.matchAll(optionWithValue)].some(
      ([, option = "", value = ""]) => !takesNoSecret.test(option) && isNamedSecret(value, option),
    )
  );
}

/** Whether the element at `index` is a password, if `list` is read as a command and its arguments. */
export function isSecretArgument(list: readonly unknown[], index: number): boolean {
  const textOf = (each: unknown): string => (typeof each === "string" ? each : "");
  const [previous, own] = [textOf(list[index - 1]), textOf(list[index])];
  // A program can take three words, as `helm registry login` does.
  const subcommands = list.slice(1, Math.min(index, 3)).filter((each) => /^[a-z][\w-]*$/.test(textOf(each)));
  const program = [textOf(list[0]), ...subcommands].join(" ");
  if (own.startsWith("-")) return hasPositionalSecret(`${program} ${own}`);
  if (!previous.startsWith("-")) return false;
  return hasPositionalSecret(`${program} ${previous} ${own}`) && !hasPositionalSecret(`${program} ${previous}`);
}
