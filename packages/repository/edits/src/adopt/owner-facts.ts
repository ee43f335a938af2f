// The programs that create, replace and delete cloud objects, and the marks that they put on them.

import type { Condition } from "./type-facts.js";

/** An object belongs to the program if it has any one of these marks. */
export interface Program {
  /** The name in the output and in `-take-from`. */
  readonly name: string;
  /** Tags or labels, each as `KEY` or `KEY=PATTERN`. */
  readonly tags?: readonly string[];
  /** A tag that the AWS provider removes from objects, because it starts with `aws:`. */
  readonly systemTag?: { readonly key: string };
  /**
   * The form of the names that the program makes up. Its group must be the value of `systemTag` on some object, or a name
   * that the data source finds. A name that also matches `shortened` counts without that, because its group may be cut off.
   */
  readonly generatedName?: { readonly form: RegExp; readonly shortened: RegExp; readonly source: string };
  readonly conditions?: Readonly<Record<string, readonly Condition[]>>;
}

const having = (path: string, ...patterns: readonly string[]): readonly Condition[] =>
  patterns.map((pattern) => ({ where: { [path]: pattern } }));
const named = (...patterns: readonly string[]): readonly Condition[] => having("name", ...patterns);
const serversTagged = (key: string): readonly Condition[] => [
  { among: { source: "aws_instances", path: "ids", filter: { name: "tag-key", values: [key] } } },
];
const stackTag = "aws:cloudformation:stack-name";
const forKubernetesService = having("description", '{"*kubernetes.io/service-name"*');

/** The first match counts, so a program comes before those through which it works. */
export const programs: readonly Program[] = [
  {
    name: "karpenter",
    // People put `karpenter.sh/discovery` on their own subnets and security groups.
    tags: [
      "karpenter.sh/nodepool",
      "karpenter.sh/nodeclaim",
      "karpenter.sh/provisioner-name",
      "karpenter.sh/managed-by",
      "karpenter.k8s.aws/cluster",
      "karpenter.k8s.aws/ec2nodeclass",
      "karpenter.sh_nodepool",
    ],
  },
  {
    name: "kubernetes",
    // People put `kubernetes.io/cluster/NAME` on their own objects, even with the value `owned`.
    tags: [
      "kubernetes.io/created-for/pv/name",
      "kubernetes.io/created-for/pvc/name",
      "kubernetes.io-created-for-pv-name",
      "kubernetes.io/service-name",
      "CSIVolumeName",
      "CSIVolumeSnapshotName",
      "ebs.csi.aws.com/cluster",
      "efs.csi.aws.com/cluster",
      "elbv2.k8s.aws/cluster",
      "ingress.k8s.aws/stack",
      "service.k8s.aws/stack",
      "node.k8s.amazonaws.com/instance_id",
      "services.k8s.aws/controller-version",
      "sigs.k8s.io/cluster-api-provider-aws/role",
      "k8s-azure-service",
      "managed-by-cnrm",
    ],
    conditions: {
      aws_security_group: named("k8s-elb-*"),
      aws_vpc_security_group_ingress_rule: having("description", "elbv2.k8s.aws/*", "kubernetes.io/rule/nlb/*"),
      aws_route53_record: having("records", "*heritage=external-dns,*"),
      google_compute_firewall: forKubernetesService,
      google_compute_forwarding_rule: forKubernetesService,
      google_compute_target_pool: forKubernetesService,
    },
  },
  { name: "crossplane", tags: ["crossplane-kind"] },
  {
    name: "eks",
    tags: ["eks:nodegroup-name", "eks:eks-cluster-name"],
    conditions: { aws_security_group: named("eks-cluster-sg-*") },
  },
  { name: "aks", tags: ["aks-managed-cluster-name", "aks-managed-poolName"] },
  { name: "gke", tags: ["goog-gke-node", "goog-gke-volume"] },
  { name: "dataproc", tags: ["goog-dataproc-cluster-uuid"] },
  { name: "databricks", tags: ["Vendor=Databricks"] },
  { name: "deployment-manager", tags: ["goog-dm"] },
  { name: "elastic-beanstalk", tags: ["elasticbeanstalk:environment-id"] },
  { name: "emr", conditions: { aws_instance: serversTagged("aws:elasticmapreduce:job-flow-id") } },
  { name: "batch", tags: ["AWSBatchServiceTag"], conditions: { aws_launch_template: named("Batch-lt-*") } },
  {
    name: "auto-scaling",
    tags: ["application-autoscaling:resourceId"],
    conditions: {
      aws_rds_cluster_instance: having("identifier", "application-autoscaling-*"),
      aws_instance: serversTagged("aws:autoscaling:groupName"),
      aws_cloudwatch_metric_alarm: having("alarm_name", "TargetTracking-*-*-*"),
    },
  },
  { name: "ec2-fleet", conditions: { aws_instance: serversTagged("aws:ec2:fleet-id") } },
  { name: "spot-fleet", conditions: { aws_instance: serversTagged("aws:ec2spot:fleet-request-id") } },
  {
    name: "identity-center",
    conditions: { aws_iam_role: having("path", "/aws-reserved/sso.amazonaws.com/*") },
  },
  {
    name: "control-tower",
    conditions: {
      aws_iam_role: named("aws-controltower-*", "AWSControlTowerExecution"),
      aws_cloudwatch_event_rule: named("aws-controltower-*", "AWSControlTowerManagedRule"),
      aws_config_config_rule: named("AWSControlTower_*"),
      aws_lambda_function: having("function_name", "aws-controltower-*"),
      aws_sns_topic: named("aws-controltower-*"),
    },
  },
  { name: "step-functions", conditions: { aws_cloudwatch_event_rule: named("StepFunctionsGetEventsFor*") } },
  { name: "backup", conditions: { aws_cloudwatch_event_rule: named("AwsBackupManagedRule*") } },
  { name: "inspector", conditions: { aws_cloudwatch_event_rule: named("DO-NOT-DELETE-AmazonInspector*") } },
  { name: "security-hub", conditions: { aws_config_config_rule: named("securityhub-*") } },
  { name: "firewall-manager", tags: ["FMManaged=true"] },
  {
    name: "guardduty",
    conditions: {
      // On a server or a cluster, this tag is a person's request for monitoring.
      aws_security_group: having("tags.GuardDutyManaged", "true"),
      aws_vpc_endpoint: having("tags.GuardDutyManaged", "true"),
      aws_cloudwatch_event_rule: named("DO-NOT-DELETE-AmazonGuardDuty*"),
    },
  },
  { name: "cloud-map", conditions: { aws_route53_zone: having("comment", "Created by AWS Cloud Map*") } },
  {
    name: "cloudformation",
    systemTag: { key: stackTag },
    // STACK-LogicalId-RANDOM. Roles and some other types get no system tags.
    generatedName: {
      form: /^(.+)-[A-Za-z\d]+-(?=.*[A-Z].*[A-Z])[A-Za-z\d]{12,13}$/,
      // The name fills the limit of 64 characters, or all but one, and does not end in words such as `ReadOnlyRole`.
      shortened: /^.{63,64}$(?<!-(?:[A-Z][a-z]{2,})+)/,
      source: "aws_cloudformation_stack",
    },
    conditions: {
      aws_iam_role: named("cdk-hnb659fds-*", "stacksets-exec-*"),
      aws_autoscaling_group: [
        { among: { source: "aws_autoscaling_groups", path: "names", filter: { name: "tag-key", values: [stackTag] } } },
      ],
    },
  },
  // SST 2 deploys stacks, whose objects `-take-from=cloudformation` must include. Later releases use no stacks.
  { name: "sst", tags: ["sst:app"] },
];

/** For the types whose objects belong to whoever owns their parent: the arguments that name one, with its type. */
export function parentTypesOf(type: string): Readonly<Record<string, string>> {
  if (type.startsWith("aws_s3_bucket_")) return { bucket: "aws_s3_bucket" };
  if (type.startsWith("aws_api_gateway_")) return { rest_api_id: "aws_api_gateway_rest_api" };
  if (type.startsWith("aws_apigatewayv2_")) return { api_id: "aws_apigatewayv2_api" };
  return (Object.hasOwn(parents, type) && parents[type]) || {};
}

const parents: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  aws_cloudwatch_event_target: { rule: "aws_cloudwatch_event_rule" },
  aws_dynamodb_global_secondary_index: { table_name: "aws_dynamodb_table" },
  aws_ecr_repository_policy: { repository: "aws_ecr_repository" },
  aws_iam_access_key: { user: "aws_iam_user" },
  aws_iam_instance_profile: { role: "aws_iam_role" },
  aws_iam_role_policy: { role: "aws_iam_role" },
  aws_iam_role_policy_attachment: { role: "aws_iam_role" },
  aws_iam_user_policy_attachment: { user: "aws_iam_user" },
  aws_kms_alias: { target_key_id: "aws_kms_key" },
  aws_lambda_event_source_mapping: { function_arn: "aws_lambda_function" },
  aws_lambda_permission: { function_name: "aws_lambda_function" },
  aws_lb_listener: { load_balancer_arn: "aws_lb" },
  aws_lb_listener_rule: { listener_arn: "aws_lb_listener" },
  aws_lb_target_group_attachment: { target_id: "aws_instance", target_group_arn: "aws_lb_target_group" },
  aws_route: { route_table_id: "aws_route_table" },
  aws_route53_record: { zone_id: "aws_route53_zone" },
  aws_route_table_association: { subnet_id: "aws_subnet" },
  aws_sns_topic_policy: { arn: "aws_sns_topic" },
  aws_sns_topic_subscription: { topic_arn: "aws_sns_topic" },
  aws_sqs_queue_policy: { queue_url: "aws_sqs_queue" },
  aws_volume_attachment: { volume_id: "aws_ebs_volume", instance_id: "aws_instance" },
  aws_vpc_dhcp_options_association: { vpc_id: "aws_vpc" },
  aws_vpc_endpoint_route_table_association: { vpc_endpoint_id: "aws_vpc_endpoint" },
  aws_vpc_ipv4_cidr_block_association: { vpc_id: "aws_vpc" },
  aws_vpc_security_group_egress_rule: { security_group_id: "aws_security_group" },
  aws_vpc_security_group_ingress_rule: { security_group_id: "aws_security_group" },
};
