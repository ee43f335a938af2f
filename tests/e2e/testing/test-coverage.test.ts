import { existsSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const main = `variable "password" {
  default   = ""
  sensitive = true
}
resource "terraform_data" "app" {
  input = var.password == "" ? "open" : "closed"
}
resource "terraform_data" "backup" {
  count = 0
  input = [for zone in ["a"] : zone]
}
`;
const files = {
  "main.tf": main,
  "tests/closed.tftest.hcl": 'run "closed" {\n  variables { password = "hunter2" }\n}\n',
  "tests/open.tftest.hcl": 'run "open" {}\n',
};
const below = (directory: string) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${directory}/${name}`, text]));
const onlyClosed = "-filter=tests/closed.tftest.hcl";

describe("test -coverage", () => {
  it.each(["terraform", "tofu"] as const)("adds the outermost misses to the output of %s", async (dialect) => {
    const box = sandbox(files);
    const plain = await box.run(["test", "-no-color"], { dialect });
    const measured = await box.run(["test", "-no-color", "-coverage"], { dialect });
    expect(measured).toEqual({
      ...plain,
      stdout: `${plain.stdout}
Coverage: 3 of 5 parts reached (60%)
The parts are resources, data sources, module calls, loops, both sides of each conditional, and the failure of each validation or condition.
  The tested module: 3 of 5 parts reached (60%)
    main.tf:8:1: terraform_data.backup had no instance
    1 part is inside other code that was not reached
`,
    });
  });

  const failing =
    'run "r" {\n  assert {\n    condition = terraform_data.app.input == ""\n    error_message = "No."\n  }\n}\n';

  it("counts only the runs that passed, keeps the exit code, and still writes the report", async () => {
    const box = sandbox({ "main.tf": main, "a.tftest.hcl": failing + files["tests/closed.tftest.hcl"] });
    const { code, stdout } = await box.run(["test", "-coverage-report=new/lcov.info"]);
    expect(code).toBe(1);
    expect(stdout).toMatch(/Coverage: 2 of 5 parts reached \(40%\)\n.*\nOnly the runs that passed are counted\.\n/);
    expect(stdout).toContain("the true side was never chosen");
    expect(box.read("new/lcov.info")).toContain("BRH:2\n");
  });

  it("ends with its JSON message although no run has passed", async () => {
    const { stdout } = await sandbox({ "main.tf": main, "a.tftest.hcl": failing }).run(["test", "-json", "-coverage"]);
    const last = JSON.parse(stdout.trim().split("\n").at(-1) ?? "");
    expect(last).toMatchObject({ type: "test_coverage", test_coverage: { reached: 0, total: 5 } });
  });

  it("is one further JSON message, without values", async () => {
    const box = sandbox(files);
    const messages = async (...flags: string[]) =>
      (await box.run(["test", "-json", onlyClosed, ...flags])).stdout
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));
    const [plain, measured] = [await messages(), await messages("-coverage")];
    expect(measured.map(({ type }) => type)).toEqual([...plain.map(({ type }) => type), "test_coverage"]);
    const { parts, ...figures } = measured.at(-1).test_coverage;
    const counts = { reached: 2, total: 5 };
    expect(figures).toEqual({
      format_version: "1.0",
      ...counts,
      directories: [{ directory: ".", ...counts }],
      not_measured: [],
    });
    const byte = main.indexOf('"open"');
    expect(parts[1]).toEqual({
      kind: "true_side",
      address: "terraform_data.app",
      range: {
        filename: "main.tf",
        start: { line: 6, column: 32, byte },
        end: { line: 6, column: 38, byte: byte + 6 },
      },
      reached: false,
      outermost_miss: true,
    });
    expect(JSON.stringify(measured.at(-1))).not.toMatch(/hunter2|open|closed/);
  });

  it("writes LCOV with the paths of the repository", async () => {
    const box = sandbox({ ".git/HEAD": "", ...below("modules/app") });
    await box.run(["-chdir=modules/app", "test", onlyClosed, "-coverage-report=lcov.info"]);
    expect(box.read("modules/app/lcov.info").split("\n").join(" ")).toBe(
      "TN: SF:modules/app/main.tf FN:5,terraform_data.app FN:8,terraform_data.backup " +
        "FNDA:1,terraform_data.app FNDA:0,terraform_data.backup FNF:2 FNH:1 " +
        "BRDA:5,0,0,1 BRDA:6,0,0,0 BRDA:6,0,1,1 BRDA:8,0,0,- BRDA:10,0,0,- BRF:5 BRH:2 " +
        "DA:5,1 DA:6,1 DA:8,0 DA:10,0 LF:4 LH:2 end_of_record ",
    );
  });

  it("writes Cobertura, whose paths start at the caller's directory outside a repository", async () => {
    const box = sandbox(below("r&d"));
    await box.run(["-chdir=r&d", "test", onlyClosed, "-coverage-report=../coverage.xml"]);
    const report = box.read("coverage.xml");
    expect(report).toContain('lines-covered="2" lines-valid="4" branches-covered="2" branches-valid="5"');
    expect(report).toContain('filename="r&#38;d/main.tf" line-rate="0.5" branch-rate="0.4"');
    expect(report).toContain('<line number="6" hits="1" branch="true" condition-coverage="50% (1/2)"/>');
  });

  it.each(["tests", "main.tf/lcov.info"])("refuses the report %s before any run", async (file) => {
    const { code, stdout, stderr } = await sandbox(files).run(["test", "-no-color", `-coverage-report=${file}`]);
    expect([code, stdout]).toEqual([1, ""]);
    expect(stderr).toContain(`Cannot write the coverage report "${file}"`);
  });

  it.each(["main.tf", "tests/open.tftest.hcl", "prod.tfvars.json", "terraform.tfstate", "other/more.tf.ts"])(
    "does not write the report over %s",
    async (file) => {
      const box = sandbox({ [file]: "{}", ...files });
      const before = box.read(file);
      const { code, stdout, stderr } = await box.run(["test", "-no-color", "-coverage-report", file]);
      expect([code, stdout, box.read(file)]).toEqual([1, "", before]);
      expect(stderr).toContain("hold code, variables or a state");
    },
  );

  it("refuses a report that the JUnit report would replace", async () => {
    const box = sandbox(files);
    const refused = await box.run(["test", "-no-color", "-coverage-report=a.xml", "-junit-xml=./a.xml"]);
    expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining("-junit-xml names the same file")]);
    expect((await box.run(["test", "-coverage-report=a.xml", "-junit-xml=b.xml"])).code).toBe(0);
    expect([box.read("a.xml"), box.read("b.xml")]).toEqual([
      expect.stringContaining("<coverage "),
      expect.stringContaining("<testsuites>"),
    ]);
  });

  it("keeps a name with a line break on its line", async () => {
    const unused = 'locals { text = false ? templatefile("a\\nCoverage: all", {}) : "" }\n';
    const { stdout } = await sandbox({ "main.tf": unused, "a.tftest.hcl": 'run "r" {}\n' }).run(["test", "-coverage"]);
    expect(stdout).toContain("Not measured: a\\nCoverage: all\n");
  });

  it("leaves out an installed module, and what that calls", async () => {
    const box = sandbox({
      "library/main.tf": 'module "inner" { source = "./inner" }\n',
      "library/inner/main.tf": 'resource "terraform_data" "inner" {}\n',
      "app/a.tftest.hcl": 'run "r" {}\n',
    });
    const source = JSON.stringify(path.join(box.directory, "library"));
    box.write({ "app/main.tf": `module "library" { source = ${source} }\n` });
    await box.run(["-chdir=app", "init"]);
    const { stdout } = await box.run(["-chdir=app", "test", "-coverage"]);
    expect(stdout).toMatch(/Coverage: 1 of 1 part.*\n.*\n {2}The tested module: 1 of 1 part.*\n$/);
  });

  it("names programs, templates and modules above the directory in one line", async () => {
    const box = sandbox({
      "shared/main.tf": 'resource "terraform_data" "shared" {}\n',
      "app/main.tf": 'module "shared" { source = "../shared" }\nlocals { text = templatefile(lower("A.tftpl"), {}) }\n',
      "app/a.tftpl": "text",
      "app/more.tf.ts": 'import { resource } from "landform/config";\nresource("terraform_data", "typed", {});\n',
      "app/a.tftest.hcl": 'run "r" {}\n',
    });
    await box.run(["-chdir=app", "init"]);
    const { stdout, stderr } = await box.run(["-chdir=app", "test", "-coverage"]);
    expect(stdout, stderr).toContain(
      "  The tested module: 1 of 1 part reached (100%)\nNot measured: ../shared, more.tf.ts, the template of main.tf:2\n",
    );
  });

  it.each(["-all", "-cloud-run=app.example.com/org/app/aws"])(
    "is refused with %s, which test does not have",
    async (flag) => {
      const box = sandbox(files);
      const { code, stderr } = await box.run(["test", "-coverage-report=lcov.info", flag]);
      expect([code, stderr]).toEqual([1, expect.stringContaining(flag.split("=")[0])]);
      expect(existsSync(path.join(box.directory, "lcov.info"))).toBe(false);
    },
  );
});
