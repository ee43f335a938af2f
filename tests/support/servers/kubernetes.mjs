import { writeFileSync } from "node:fs";
import path from "node:path";
import { removeDirectory, temporaryDirectory } from "../directories.mjs";
import { backendBlock, isOnPath, makeCertificate, sendTls, startProgram } from "./loopback.mjs";
import { freePorts } from "./ports.mjs";

export const haveKubernetes = isOnPath("etcd") && isOnPath("kube-apiserver");

const quickGo = { GOGC: "400", GOMAXPROCS: "1" };

/** Each API lengthens the server's start, and the OpenAPI document that providers parse. */
const unusedApis = ["admissionregistration", "certificates", "events", "node", "resource", "storage"];
/** The server would wait for those APIs on behalf of these plugins. */
const unusedPlugins = [
  ...["ClusterTrustBundleAttest", "DefaultStorageClass", "PersistentVolumeClaimResize", "RuntimeClass"],
  ...["MutatingAdmissionPolicy", "MutatingAdmissionWebhook", "ValidatingAdmissionPolicy", "ValidatingAdmissionWebhook"],
];

/**
 * `kube-apiserver` on `etcd`. The token `admin` may do everything. The token `limited` and the client certificate
 * belong to the user `limited`, who has no role at first.
 */
export async function startKubernetes() {
  const directory = temporaryDirectory();
  const file = (name, text) => {
    writeFileSync(path.join(directory, name), text);
    return path.join(directory, name);
  };
  const [port, etcdPort, peerPort] = await freePorts(3);
  const url = `https://127.0.0.1:${port}`;
  const etcd = `http://127.0.0.1:${etcdPort}`;
  const certificate = makeCertificate(directory, "server", ["cluster.test"]);
  const clientCertificate = makeCertificate(directory, "limited");
  const api = (method, route, body) => {
    const headers = { authorization: "Bearer admin", "content-type": "application/json" };
    return sendTls(`${url}${route}`, { method, headers, ca: certificate.cert }, body && JSON.stringify(body));
  };

  const stopEtcd = await startProgram(
    [
      "etcd",
      `--data-dir=${directory}/data`,
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    ],
    async () => (await fetch(`${etcd}/health`)).ok,
    quickGo,
  );
  const stopApi = await startProgram(
    [
      "kube-apiserver",
      `--etcd-servers=${etcd}`,
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      "--endpoint-reconciler-type=none",
      `--secure-port=${port}`,
      `--tls-cert-file=${certificate.certFile}`,
      `--tls-private-key-file=${certificate.keyFile}`,
      `--client-ca-file=${clientCertificate.certFile}`,
      `--token-auth-file=${file("tokens.csv", "admin,admin,1,system:masters\nlimited,limited,2\n")}`,
      "--authorization-mode=RBAC",
      "--allow-privileged",
      "--service-account-issuer=https://localhost",
      `--service-account-key-file=${certificate.keyFile}`,
      `--service-account-signing-key-file=${certificate.keyFile}`,
      "--service-cluster-ip-range=10.0.0.0/24",
      "--watch-cache=false",
      "--enable-priority-and-fairness=false",
      `--runtime-config=${unusedApis.map((name) => `${name}.k8s.io/v1=false`).join()}`,
      `--disable-admission-plugins=${unusedPlugins.join()}`,
    ],
    async () =>
      (await api("GET", "/readyz")).status === 200 && (await api("GET", "/api/v1/namespaces/default")).status === 200,
    quickGo,
  );

  const kubeconfig = file(
    "kubeconfig",
    `apiVersion: v1
kind: Config
current-context: test
clusters:
- name: test
  cluster:
    server: ${url}
    certificate-authority: server.pem
contexts:
- name: test
  context: { cluster: test, user: admin }
users:
- name: admin
  user:
    token: admin
`,
  );
  const settings = (name) => ({ secret_suffix: name, config_path: kubeconfig });
  return {
    url,
    certificate,
    clientCertificate,
    api,
    settings,
    block: (name) => backendBlock("kubernetes", settings(name)),
    env: {},
    close() {
      stopApi();
      stopEtcd();
      removeDirectory(directory);
    },
  };
}
