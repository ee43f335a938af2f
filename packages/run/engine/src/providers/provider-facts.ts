import type { Provider } from "@landform/addrs";

/** What landform knows about a public provider beyond its schemas. */
export interface ProviderFacts {
  readonly wideReads?: WideReadFacts;
}

/**
 * Only for a provider that repeats throttled requests by default, and whose cloud has a quota for each service.
 * `docs/contributing/design/wide-reads.md` lists the evidence that a row needs.
 */
export interface WideReadFacts {
  /** The releases that repeat throttled requests for long enough, as a version constraint. */
  readonly versions: string;
  /** The arguments of the provider block that can lower its retries. Each function accepts the numbers that do not. */
  readonly retryArguments: Readonly<Record<string, (value: number) => boolean>>;
  /** Each service, with the first one or two words of its types after the provider's name. Two words win over one. */
  readonly services: Readonly<Record<string, readonly string[]>>;
  /** The service of all other types. So a type that is missing from `services` is only read more slowly. */
  readonly defaultService: string;
  /** The types whose read has an effect, and must not be repeated. */
  readonly actingTypes: readonly string[];
}

const aws: ProviderFacts = {
  wideReads: {
    // Earlier releases have a token bucket that ends the retries early.
    versions: ">= 5.42.0",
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
    actingTypes: ["aws_lambda_invocation"],
  },
};

const factsBySource: ReadonlyMap<string, ProviderFacts> = new Map([["hashicorp/aws", aws]]);

/** Another registry may have any program under the same name. */
const publicRegistries: ReadonlySet<string> = new Set(["registry.terraform.io", "registry.opentofu.org"]);

export function providerFacts({ hostname, namespace, type }: Provider): ProviderFacts | undefined {
  return publicRegistries.has(hostname) ? factsBySource.get(`${namespace}/${type}`) : undefined;
}
