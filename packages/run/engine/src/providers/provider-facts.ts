import type { Provider } from "@landform/addrs";

/** What landform knows about a public provider beyond its schemas. */
export interface ProviderFacts {
  readonly wideReads?: WideReadFacts;
  /** The built-in `takes` of slow types, in minutes. These are estimates, which only order an apply. */
  readonly takesMinutes?: Readonly<Record<string, number>>;
}

/**
 * Only for a provider that repeats throttled requests by default, and whose cloud has a quota for each service.
 * `docs/contributing/design/wide-reads.md` lists the evidence that a row needs.
 */
export interface WideReadFacts {
  /** The first release that repeats throttled requests for long enough. */
  readonly since: string;
  /** The arguments of the provider block that can lower its retries. Each function accepts the numbers that do not. */
  readonly retryArguments: Readonly<Record<string, (value: number) => boolean>>;
  /** Each service, with the first one or two words of its types after the provider's name. Two words win over one. */
  readonly services: Readonly<Record<string, readonly string[]>>;
  /** The service of all other types. So a type that is missing from `services` is only read more slowly. */
  readonly defaultService: string;
  /** The types whose read has an effect, and must not be repeated. */
  readonly actingTypes: readonly string[];
  /** The first of the `sources` that is set tells accounts apart: an argument's path, or an environment variable. */
  readonly account: {
    readonly sources: readonly string[];
    /** Finds the account's own name in a source, so that all of its roles count as one. */
    readonly id: RegExp;
  };
  /** Each region has its own quotas, except those of the `globalServices`. */
  readonly region: { readonly sources: readonly string[]; readonly globalServices: readonly string[] };
}

const aws: ProviderFacts = {
  wideReads: {
    // Earlier releases have a token bucket that ends the retries early.
    since: "5.42.0",
    // The provider takes 0 as "not set". It always passes a number of attempts to the SDK, which therefore ignores
    // `AWS_MAX_ATTEMPTS` and the `max_attempts` of a profile.
    retryArguments: {
      max_retries: (attempts) => attempts === 0 || attempts >= 25,
      token_bucket_rate_limiter_capacity: (capacity) => capacity === 0,
    },
    services: {
      acm: ["acm"],
      apigateway: ["api_gateway", "apigatewayv2"],
      appautoscaling: ["appautoscaling"],
      athena: ["athena"],
      autoscaling: ["autoscaling", "launch_configuration"],
      backup: ["backup"],
      cloudfront: ["cloudfront"],
      cloudtrail: ["cloudtrail"],
      cloudwatch: ["cloudwatch"],
      codebuild: ["codebuild"],
      cognito: ["cognito"],
      config: ["config"],
      dynamodb: ["dynamodb"],
      ecr: ["ecr"],
      ecs: ["ecs"],
      efs: ["efs"],
      eks: ["eks"],
      elasticache: ["elasticache"],
      elb: ["alb", "app_cookie", "elb", "lb", "lbs", "load_balancer", "proxy_protocol"],
      events: ["cloudwatch_event"],
      glue: ["glue"],
      iam: ["iam"],
      identitystore: ["identitystore"],
      kinesis: ["kinesis"],
      kms: ["kms"],
      lambda: ["lambda"],
      logs: ["cloudwatch_log", "cloudwatch_query"],
      organizations: ["organizations"],
      rds: ["db", "docdb", "neptune", "rds"],
      route53: ["route53"],
      s3: ["canonical_user", "s3", "s3control"],
      secretsmanager: ["secretsmanager"],
      ses: ["ses", "sesv2"],
      sfn: ["sfn"],
      sns: ["sns"],
      sqs: ["sqs"],
      ssm: ["ssm"],
      ssoadmin: ["ssoadmin"],
      wafv2: ["wafv2"],
    },
    // Its types start with about thirty different words.
    defaultService: "ec2",
    actingTypes: ["aws_ecs_task_execution", "aws_lambda_invocation"],
    account: {
      sources: [
        "allowed_account_ids",
        "assume_role.role_arn",
        "assume_role_with_web_identity.role_arn",
        "access_key",
        "profile",
        "AWS_ACCESS_KEY_ID",
        "AWS_PROFILE",
        "AWS_ROLE_ARN",
      ],
      id: /\b\d{12}\b/,
    },
    region: {
      sources: ["region", "AWS_REGION", "AWS_DEFAULT_REGION"],
      globalServices: ["cloudfront", "iam", "organizations", "route53"],
    },
  },
  takesMinutes: {
    aws_acm_certificate_validation: 2,
    aws_alb: 3,
    aws_cloudfront_distribution: 6,
    aws_db_instance: 10,
    aws_db_proxy: 5,
    aws_directory_service_directory: 30,
    aws_dms_replication_instance: 10,
    aws_docdb_cluster: 2,
    aws_docdb_cluster_instance: 10,
    aws_ec2_client_vpn_network_association: 8,
    aws_ec2_transit_gateway: 2,
    aws_eks_cluster: 10,
    aws_eks_fargate_profile: 3,
    aws_eks_node_group: 3,
    aws_elastic_beanstalk_environment: 5,
    aws_elasticache_cluster: 6,
    aws_elasticache_replication_group: 10,
    aws_elasticache_serverless_cache: 5,
    aws_elasticsearch_domain: 20,
    aws_emr_cluster: 10,
    aws_fsx_lustre_file_system: 10,
    aws_fsx_ontap_file_system: 25,
    aws_fsx_openzfs_file_system: 10,
    aws_fsx_windows_file_system: 25,
    aws_globalaccelerator_accelerator: 2,
    aws_lb: 3,
    aws_memorydb_cluster: 20,
    aws_mq_broker: 15,
    aws_msk_cluster: 30,
    aws_mwaa_environment: 30,
    aws_nat_gateway: 2,
    aws_neptune_cluster: 2,
    aws_neptune_cluster_instance: 10,
    aws_networkfirewall_firewall: 6,
    aws_opensearch_domain: 20,
    aws_rds_cluster: 2,
    aws_rds_cluster_instance: 10,
    aws_redshift_cluster: 6,
    aws_redshiftserverless_workgroup: 3,
    aws_sagemaker_domain: 5,
    aws_sagemaker_endpoint: 6,
    aws_vpn_connection: 5,
  },
};

const factsBySource: ReadonlyMap<string, ProviderFacts> = new Map([["hashicorp/aws", aws]]);

/** Another registry may have any program under the same name. */
const publicRegistries: ReadonlySet<string> = new Set(["registry.terraform.io", "registry.opentofu.org"]);

export function providerFacts({ hostname, namespace, type }: Provider): ProviderFacts | undefined {
  return publicRegistries.has(hostname) ? factsBySource.get(`${namespace}/${type}`) : undefined;
}
