import * as fc from "fast-check";
import type { TestEntry } from "../../../support/archives.js";

const pick = fc.constantFrom;

function concat(...parts: readonly (string | fc.Arbitrary<string>)[]): fc.Arbitrary<string> {
  return fc
    .tuple(...parts.map((part) => (typeof part === "string" ? fc.constant(part) : part)))
    .map((all) => all.join(""));
}

function joined(part: fc.Arbitrary<string>, separator: string, minLength: number, maxLength: number) {
  return fc.array(part, { minLength, maxLength }).map((parts) => parts.join(separator));
}

function sometimes(part: fc.Arbitrary<string>): fc.Arbitrary<string> {
  return fc.oneof(fc.constant(""), part);
}

/** Mostly the first, now and then the second. */
function mostly<T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>): fc.Arbitrary<T> {
  return fc.oneof({ arbitrary: usual, weight: 7 }, { arbitrary: rare, weight: 1 });
}

const word = pick(
  "vpc",
  "iam-role",
  "eks_cluster",
  "v1.2.3",
  "Prod",
  "us-east-1",
  "a+b",
  "x@2",
  "~ann",
  "(old)",
  "k=v",
);
const oddWord = pick("my module", "café", "日本", "it's", "a,b", "$env", "a&b", "a:b", "a!", "[0]", "a*");

const owner = pick("terraform-aws-modules", "cloudposse", "Azure", "my_org");
const repository = concat(pick("terraform-aws-vpc", "infra.modules", "Modules", "tf_lib"), pick("", ".git"));
const inside = sometimes(
  pick("//modules/iam-role", "//modules/iam-role/", "//modules", "//.", "//", "///modules", "//./modules"),
);
const ref = pick(
  "v1.2.3",
  "main",
  "feature/new-vpc",
  "tags/0.25.0",
  "51d462976d84fdea54b4",
  "vpc%2Fv1",
  "vpc@1.0",
  "v1~1",
  "v1+b",
);
const gitQuery = sometimes(
  fc.oneof(
    concat("?ref=", ref),
    concat("?depth=1&ref=", ref),
    concat("?ref=", ref, "&depth=5"),
    pick("?ref=", "?depth=1"),
  ),
);
const gitHost = pick(
  "github.com/",
  "bitbucket.org/",
  "git@github.com:",
  "git::git@gitlab.example.test:group/",
  "git@ssh.dev.example.test:v3/",
  "git::github.com/",
  "git::https://git.example.test/",
  "git::https://git.example.test:8443/scm/",
  "git::https://oauth2:glpat-x_Y@git.example.test/",
  "git::https://ann@example.test:p%40ss@git.example.test/",
  "git::https://org@dev.example.test/My%20Project/_git/",
  "git::https://dev.example.test/My Project/_git/",
  "git::ssh://git@git.example.test/",
  "git::ssh://git@git.example.test:7999/~ann/",
  "git::codecommit::us-east-1://",
  "git::file:///srv/git/",
  "git::/srv/git/",
);

export const moduleSource = fc.oneof(
  { weight: 6, arbitrary: concat(gitHost, owner, "/", repository, inside, gitQuery) },
  { weight: 1, arbitrary: concat("github.com/", owner, "/", repository, "/modules/iam-role", gitQuery) },
  {
    weight: 2,
    arbitrary: concat(
      pick("", "registry.terraform.io/", "app.example.test/", "APP.Example.test/", "my-corp.example.test:8443/"),
      owner,
      pick("/vpc", "/iam-role", "/s3_bucket"),
      mostly(pick("/aws", "/azurerm", "/null"), pick("/AWS", "/google-beta", "")),
      inside,
    ),
  },
  {
    weight: 1,
    arbitrary: concat(
      pick("../../", "./../../", "..\\..\\", ".././../", ""),
      pick("local", "local/", "x/../local", "absent"),
    ),
  },
);

export const directoryNames = [
  "iam-role",
  "vpc_v2",
  "v1.2",
  "a+b",
  "(old)",
  "my module",
  "café",
  "$x",
  "a^b",
  "{c}",
  "a|b",
  "_",
];

export const subdirectory = concat(
  mostly(
    pick("*/", "repo-1.0/", "repo-*/", "./repo-?.?/", "/repo-1.0/", "repo-[0-9].[^a-z]/"),
    pick("", "[/", "[a-]*/", "[z-ar]*/"),
  ),
  pick("modules/", "mod*/", "modules//", "modules/../modules/"),
  mostly(
    fc
      .tuple(pick(...directoryNames), fc.nat(8), pick("", "", "", "*", "?", "\\", "[]"))
      .map(([name, position, change]) => {
        const at = position % name.length;
        const character = name.charAt(at);
        const replacement = { "": character, "\\": `\\${character}`, "[]": `[${character}]` }[change] ?? change;
        return `${name.slice(0, at)}${replacement}${name.slice(at + 1)}`;
      }),
    pick("absent", "*", "IAM-role"),
  ),
  pick("", "", "/", "/."),
);

const parameter = pick(
  "X-Amz-Credential=AKIA%2F20240101%2Fus-east-1%2Fs3%2Faws4_request",
  "Signature=ab~cd-ef_gh__",
  "sig=a%2Bb%2Fc%3D",
  "se=2030-01-01T00:00:00Z",
  "token=YWJj==",
  "ref=release/1.0",
  "name=my+module",
  "name=my module",
  "response-content-disposition=attachment%3B%20filename*=UTF-8''m.zip",
  "download",
  "path=/a/../b",
  "q=café",
);

/** With `HOST` in place of the server. */
export const archiveUrl = concat(
  "http://",
  sometimes(
    pick("ann:secret@", "ann@example.test:secret@", ":token@", "token@", "ann:p%40ss%2F@", "ann:a:b@", "ann:p$w!d+=@"),
  ),
  "HOST/files/",
  joined(fc.oneof(word, word, oddWord, pick(".", "..", "%2e", "a%20b", "%7Eann")), "/", 0, 3).map(
    (path) => path && `${path}/`,
  ),
  fc
    .tuple(
      pick(["m.zip", []], ["m.zip", []], ["download", ["archive=zip"]], ["page", []]),
      fc.array(parameter, { maxLength: 3 }),
    )
    .map(([[name, own], others]) => [name, [...others, ...own].join("&")].filter((part) => part !== "").join("?")),
);

/** Without `//`, which Terraform refuses in the key of a state and landform accepts. */
export const objectKey = concat(
  mostly(pick("", "", "./", "env:/"), pick("../", "/")),
  joined(fc.oneof(word, word, oddWord, pick(".", "..", "100%", "a%20b", "a#b", "a?b", "a\\b")), "/", 1, 3),
  mostly(pick("/terraform.tfstate", ".tfstate", "/./terraform.tfstate"), pick("/")),
);

export const publishedVersions = [
  "0.9.0",
  "0.12.31",
  "1.0.0",
  "1.0.5",
  "1.2.0",
  "1.2.3",
  "1.10.0",
  "2.0.0-beta1",
  "2.0.0-rc.1",
  "2.0.0",
  "2.1.0",
  "3.0.0-alpha",
];

const version = mostly(
  pick("0", "1", "2", "0.12", "1.0", "1.2", "2.0", "1.0.0", "1.2.0", "1.2.3", "2.0.0", "2.1.0"),
  pick(...publishedVersions.filter((one) => one.includes("-"))),
);
const operator = pick("", "=", "= ", "!= ", ">", "> ", ">=", ">= ", ">= ", "< ", "<=", "~>", "~> ", "~> ");

export const validConstraint = concat(operator, version, sometimes(concat(pick(", ", ",", " , "), operator, version)));
export const versionConstraint = mostly(
  // Terraform does not take "= 2.0.0-beta1" for an exact version because of the space (docs/reference/known-differences.md).
  validConstraint.filter((text) => !/^= \S+-[^\s,]+$/.test(text)),
  fc.oneof(
    concat(pick("v", ">= v", "^", "~", "=> ", "== ", " "), version),
    pick("latest", "1.x", "*", ">= 1.0 < 2.0", "1.0,", "1.2.3.0", "1.2.3+build", "01.2.3"),
  ),
);

export interface ArchiveCase {
  readonly format: "zip" | "flagged zip" | "gnu" | "pax";
  readonly entries: readonly TestEntry[];
}

const entryName = concat(
  mostly(pick("", "./"), pick("/", "x/./", "x//", "../")),
  joined(fc.oneof(word, oddWord, pick(".github", "__MACOSX", "long-".repeat(25), "cafe\u0301")), "/", 0, 2).map(
    (path) => path && `${path}/`,
  ),
  pick("README.md", "run.sh", ".gitignore", "naïve.txt", "a..b", "a\\b.txt", "-x", "empty/", "résumé.latin1"),
);

export const archive: fc.Arbitrary<ArchiveCase> = fc
  .tuple(
    pick("zip", "flagged zip", "gnu", "pax"),
    fc.array(
      fc.tuple(
        entryName,
        pick("", "text", "x".repeat(512)),
        pick(0o644, 0o755, 0o600),
        mostly(pick(false), pick(true)),
      ),
      { minLength: 1, maxLength: 5 },
    ),
  )
  .map(([format, entries]) => ({
    format,
    entries: entries.map(([name, content, mode, isLink]) => ({
      name:
        name.endsWith(".latin1") && format !== "pax" && /^[ -\u00ff]*$/.test(name) ? Buffer.from(name, "latin1") : name,
      mode,
      ...(!name.endsWith("/") && (isLink ? { linkTo: "README.md" } : { content })),
    })),
  }));
