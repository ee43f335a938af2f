// Kubernetes, moto and a chart repository, with the objects that the repositories expect to exist.
import { execFileSync } from "node:child_process";
import { createServer } from "node:http";
import { temporaryDirectory } from "../../../tests/kit/directories.mjs";
import { startKubernetes } from "../../../tests/kit/servers/kubernetes.mjs";
import { listen } from "../../../tests/kit/servers/loopback.mjs";
import { startMoto } from "../../../tests/kit/servers/moto.mjs";

const chartName = "ingress-nginx";
const chartVersions = ["4.12.0", "4.14.3", "4.15.1"];

export async function startServices() {
  const [cluster, moto] = await Promise.all([startKubernetes(), startMoto()]);
  await defineKind(cluster, "cert-manager.io", "Certificate");
  await defineKind(cluster, "monitoring.coreos.com", "PrometheusRule");
  await fillAccount(moto);
  const charts = createServer((request, response) => response.end(chartFile(request.url.slice(1))));
  return {
    chartsUrl: `http://127.0.0.1:${await listen(charts)}`,
    env: { ...moto.env, AWS_REGION: "us-east-1", KUBE_CONFIG_PATH: cluster.settings("").config_path },
    close() {
      for (const server of [cluster, moto, charts]) server.close();
    },
  };
}

function defineKind(cluster, group, kind) {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
  const versions = [{ name: "v1", served: true, storage: true, schema }];
  return cluster.api("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope: "Namespaced", names: { kind, plural }, versions },
  });
}

async function fillAccount(moto) {
  const policy = { Version: "2012-10-17", Statement: [{ Effect: "Allow", Action: "s3:PutObject", Resource: "*" }] };
  await moto.form("iam", { Action: "CreatePolicy", PolicyName: "logs", PolicyDocument: JSON.stringify(policy) });
  await moto.form("iam", { Action: "CreateAccountAlias", AccountAlias: "test" });
  await moto.ask("/clusters", {
    method: "POST",
    headers: {
      authorization: "AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/eks/aws4_request",
      "content-type": "application/json",
    },
    body: JSON.stringify({ name: "default", roleArn: "arn:aws:iam::123456789012:role/eks", resourcesVpcConfig: {} }),
  });
}

/** The index, or a chart without templates. */
function chartFile(file) {
  const describe = (version) => ({ apiVersion: "v2", name: chartName, version });
  if (file === "index.yaml") {
    const versions = chartVersions.map((version) => ({ ...describe(version), urls: [`${version}.tgz`] }));
    return JSON.stringify({ apiVersion: "v1", entries: { [chartName]: versions } });
  }
  const cwd = temporaryDirectory({ "chart/Chart.yaml": JSON.stringify(describe(file.replace(".tgz", ""))) });
  return execFileSync("tar", ["cz", "chart"], { cwd });
}
