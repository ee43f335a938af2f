// Roots that hold unmarked credentials in encoded text, which the real commits lack.
import { createRandom } from "../../../tests/kit/random.mjs";
import { madeUpCredentials } from "../../drift/credentials.mjs";

const formsPerPlan = 10;
const { pick } = createRandom(1);
const [kept, retired, issued] = [1, 2, 3].map(() => madeUpCredentials(pick));

const code = `resource "aws_launch_template" "plain" {
  user_data = filebase64("boot.sh")
}
resource "aws_launch_template" "zipped" {
  user_data = base64gzip(file("boot.sh"))
}
resource "aws_ssm_parameter" "nested" {
  name           = "settings"
  type           = "String"
  insecure_value = jsonencode({ settings = filebase64("settings.json") })
}
resource "kubernetes_config_map_v1" "files" {
  metadata { name = "files" }
  binary_data = { "boot.sh" = filebase64("boot.sh"), "settings.json" = filebase64("settings.json") }
}
`;

/** In each edit ten credentials stay, ten are rotated, and an image changes. */
export const plantedEdits = Array.from({ length: kept.length / formsPerPlan }, (_, index) => {
  const part = (list) => list.slice(index * formsPerPlan, (index + 1) * formsPerPlan);
  return {
    name: `planted-${index}`,
    before: files("app:1", [kept, retired].flatMap(part)),
    after: files("app:2", [kept, issued].flatMap(part)),
    credentials: [kept, retired, issued].flatMap(part),
  };
});

function files(image, credentials) {
  const settings = [["IMAGE", image], ...credentials.map(({ text }, index) => [`SETTING_${index}`, text])];
  return {
    "main.tf": code,
    "boot.sh": `#!/bin/sh\n${settings.map(([name, text]) => `export ${name}='${text}'\n`).join("")}`,
    "settings.json": JSON.stringify(Object.fromEntries(settings), null, 2),
  };
}
