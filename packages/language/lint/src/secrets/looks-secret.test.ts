import { expect, it } from "vitest";
import { looksSecret, nameOfElement } from "./looks-secret.js";

it.each([
  ["a", "DB_PASSWORD", true],
  ["a", "dbPassword", true],
  [btoa("ci:hush"), "auth", true],
  [`_auth=${btoa("ci:hush")}`, "", true],
  ["kubernetes", "auth", false],
  ['["docker","run","-p","80:80"]', "", false],
  ["a", "signing.secret", true],
  ["", "password", false],
  ["true", "automountServiceAccountToken", false],
  ["arn:aws:secretsmanager:eu-west-1:1:secret:db", "DB_SECRET", false],
  ["a", "creation_token", false],
  ["a", "secret_name", false],
  ["registry.invalid/shop:1.5", "image", false],
  ["pg://me:a@db", "url", true],
  ["export API_TOKEN=a", "", true],
  ["export API_TOKEN=$OTHER", "", false],
  ["Server=db;Password=a;", "", true],
  ["args: --api-key=a", "", true],
  ["db:\n  password: a\n", "", true],
  [btoa("#!/bin/sh\nPASSWORD=a\n"), "user_data", true],
  ['[{"name":"API_TOKEN","value":"a"}]', "", true],
  ['{"Action":"secretsmanager:GetSecretValue","Resource":"arn:aws:secretsmanager:*:*:secret:db"}', "policy", false],
  ["Zq7-Horse-41", "PGPASSWORD", true],
  ["a", "SECRET_KEY_BASE", true],
  ["a", "ENCRYPTION_KEY", true],
  ["3600", "token_lifetime", false],
  ["required", "http_tokens", false],
  ["id", "hash_key", false],
  [`https://hooks.slack.com/${"services"}/T0AAAAAAA/B0BBBBBBB/madeUp`, "notify", true],
  ["Zq7madeupK8s2Lw0Xv5Nn1Tt6Yy3Uu9I", "upstream", true],
  ["Zq7madeupK8s2Lw0Xv5Nn1Tt6Yy3Uu9I", "client_id", false],
  ["9f3c1e7a5b8d2046c9e1f7a3b5d8024e", "upstream", true],
  ["shop@sha256:9f3c1e7a5b8d2046c9e1f7a3b5d8024e", "upstream", false],
  ["AGENT_HASH_AMD64=9f3c1e7a5b8d2046c9e1f7a3b5d8024e\n", "user_data", false],
  ["subnet-0a1b2c3d4e5f6a7b8", "upstream", false],
  ["AmazonEC2ContainerRegistryReadOnly", "upstream", false],
  [btoa("#!/bin/sh\nsystemctl restart shop\n"), "user_data", false],
  ["docker login -u ci --password a host", "", true],
  ["docker login -u ci \\\n  -p a host", "", true],
  ["mysql -uroot -pa < schema.sql", "", true],
  ["mysqldump -p'a' shop", "", true],
  ["sshpass -p a ssh host", "", true],
  ["redis-cli -h cache -a b", "", true],
  ["sqlcmd -U sa -P a", "", true],
  ['echo "root:a" | chpasswd', "", true],
  ["echo a | passwd --stdin root", "", true],
  ["net user admin a /add", "", true],
  ["CREATE USER app WITH PASSWORD 'a'", "", true],
  ["app:a@tcp(db:3306)/shop", "", true],
  ["jdbc:oracle:thin:app/a@db:1521:shop", "", true],
  ["app/a@//db/shop", "", true],
  ['["serve","--api-key","a"]', "", true],
  ['["mysql","-pa"]', "", true],
  ["openssl rsa -passin pass:a", "", true],
  ["smbclient -U app%a //files/shop", "", true],
  ["find /var/lib/mysql -print", "", false],
  ["helm repo add --pass-credentials shop", "", false],
  ["DB_PW=a", "", true],
  ["DBPASS=a", "", true],
  ["VAULT_SECRET_ID=a", "", true],
  ["docker login --password-stdin host", "", false],
  ['docker login --password "$PW" host', "", false],
  ["docker run --name mysql -p 3306:3306 mysql", "", false],
  ["docker run --name mongo -p 27017:27017 mongo", "", false],
  ["mysql -u root -p shop", "", false],
  ["mysql -p$PW --port 3306 && mkdir -pv a", "", false],
  ["psql --no-password shop", "", false],
  ["serve --password-file pw.txt --token-ttl 1h", "", false],
  ["aws secretsmanager get-secret-value --secret-id shop", "", false],
  ['echo "root:$PW" | chpasswd', "", false],
  ["app:${PW}@tcp(db)/shop", "", false],
  ["actions/checkout@v4", "", false],
  ["token_ttl = 60*60*24", "", false],
  ["readers", "token_policies", false],
  ["31536000", "token_max_age", false],
  ["1h30m", "token_renewal", false],
  ["10.0.0.0/8", "token_bound_cidrs", false],
  ["a", "token_value", true],
  ["12345678", "token", true],
  ["shop", "key_vault_secret_id", false],
])("%j under the name %j: %s", (text, name, want) => {
  expect(looksSecret(text, name)).toBe(want);
});

it("takes the ID of a known object for no secret, unless its name says so", () => {
  const zone = "Z0908079JT6PK81GYP0V";
  const isKnownId = (word) => word === zone;
  expect(looksSecret(`zone ${zone}`, "comment")).toBe(true);
  expect(looksSecret(`zone ${zone}`, "comment", isKnownId)).toBe(false);
  expect(looksSecret(zone, "password", isKnownId)).toBe(true);
});

it.each([
  ["docker login -u ci -p hush host", ["hush"]],
  ["helm registry login -p hush host", ["hush"]],
  ["sudo mysql -phush -h db", ["-phush"]],
  ["docker run -p 80:80 app", []],
])("finds the passwords in the list of arguments %s", (command, passwords) => {
  const list = command.split(" ");
  expect(list.filter((_, index) => nameOfElement(list, index, "") !== "")).toEqual(passwords);
});
