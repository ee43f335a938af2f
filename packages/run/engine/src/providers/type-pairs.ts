// Resource types that manage the same remote objects. These are facts about providers: nothing here is guessed.

export interface TypePair {
  readonly oldType: string;
  readonly newType: string;
  /** The attribute of the old type that holds the new type's `id`, which also imports it. An empty one names nothing. */
  readonly idAttribute: string;
  /** If the old type has several successors: the values that its objects have when they belong to this one. */
  readonly when?: Readonly<Record<string, string>>;
}

/** Version 3 of the Kubernetes provider has each of these with and without `_v1`. */
const kubernetesKinds = `api_service certificate_signing_request cluster_role cluster_role_binding config_map cron_job
  csi_driver default_service_account deployment endpoints horizontal_pod_autoscaler ingress
  ingress_class job limit_range mutating_webhook_configuration namespace network_policy
  persistent_volume persistent_volume_claim pod pod_disruption_budget priority_class
  replication_controller resource_quota role role_binding secret service service_account
  stateful_set storage_class validating_webhook_configuration`.split(/\s+/);

export const typePairs: readonly TypePair[] = [
  ...["ingress", "egress"].map((type) => ({
    oldType: "aws_security_group_rule",
    newType: `aws_vpc_security_group_${type}_rule`,
    idAttribute: "security_group_rule_id",
    when: { type },
  })),
  ...kubernetesKinds.map((kind) => ({
    oldType: `kubernetes_${kind}`,
    newType: `kubernetes_${kind}_v1`,
    idAttribute: "id",
  })),
  { oldType: "kubernetes_daemonset", newType: "kubernetes_daemon_set_v1", idAttribute: "id" },
];
