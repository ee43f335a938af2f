// The services and types of the simulated cloud. All figures are estimates of AWS, and were fixed before any measurement.

/** Each service accepts `burst` requests at once, and then `perSecond`. */
export const quotas = {
  compute: { burst: 100, perSecond: 20 },
  identity: { burst: 30, perSecond: 15 },
  balancing: { burst: 40, perSecond: 10 },
  containers: { burst: 50, perSecond: 20 },
  scaling: { burst: 20, perSecond: 10 },
  logs: { burst: 10, perSecond: 10 },
  monitoring: { burst: 9, perSecond: 9 },
  dns: { burst: 5, perSecond: 5 },
  storage: { burst: 100, perSecond: 50 },
  queues: { burst: 100, perSecond: 50 },
  tables: { burst: 50, perSecond: 20 },
  clusters: { burst: 20, perSecond: 10 },
  databases: { burst: 20, perSecond: 10 },
  keys: { burst: 20, perSecond: 10 },
  kubernetes: { burst: 100, perSecond: 50 },
};

/** The quota of a cloud that counts all requests together. */
export const sharedQuota = { burst: 50, perSecond: 35 };

/** A read makes `requests` one after another, and a creation takes `seconds`. */
export const types = {
  network: { service: "compute", requests: 5, seconds: 12 },
  gateway: { service: "compute", requests: 1, seconds: 1 },
  subnet: { service: "compute", requests: 1, seconds: 2 },
  address: { service: "compute", requests: 1, seconds: 1 },
  nat: { service: "compute", requests: 1, seconds: 100 },
  route_table: { service: "compute", requests: 1, seconds: 1 },
  route: { service: "compute", requests: 1, seconds: 1 },
  association: { service: "compute", requests: 1, seconds: 1 },
  firewall: { service: "compute", requests: 1, seconds: 2 },
  firewall_rule: { service: "compute", requests: 1, seconds: 1 },
  template: { service: "compute", requests: 2, seconds: 1 },
  role: { service: "identity", requests: 3, seconds: 1 },
  policy: { service: "identity", requests: 2, seconds: 1 },
  attachment: { service: "identity", requests: 1, seconds: 1 },
  balancer: { service: "balancing", requests: 3, seconds: 180 },
  listener: { service: "balancing", requests: 2, seconds: 1 },
  listener_rule: { service: "balancing", requests: 2, seconds: 1 },
  target_group: { service: "balancing", requests: 3, seconds: 1 },
  namespace: { service: "containers", requests: 1, seconds: 10 },
  task: { service: "containers", requests: 1, seconds: 1 },
  deployment: { service: "containers", requests: 2, seconds: 2 },
  scaling_target: { service: "scaling", requests: 2, seconds: 1 },
  scaling_policy: { service: "scaling", requests: 1, seconds: 1 },
  log_group: { service: "logs", requests: 2, seconds: 1 },
  alarm: { service: "monitoring", requests: 2, seconds: 1 },
  zone: { service: "dns", requests: 2, seconds: 40 },
  record: { service: "dns", requests: 2, seconds: 35 },
  bucket: { service: "storage", requests: 14, seconds: 2 },
  bucket_setting: { service: "storage", requests: 1, seconds: 1 },
  queue: { service: "queues", requests: 4, seconds: 25 },
  table: { service: "tables", requests: 5, seconds: 8 },
  cluster: { service: "clusters", requests: 1, seconds: 540 },
  node_group: { service: "clusters", requests: 1, seconds: 150 },
  addon: { service: "clusters", requests: 1, seconds: 40 },
  database: { service: "databases", requests: 2, seconds: 420 },
  database_setting: { service: "databases", requests: 2, seconds: 2 },
  key: { service: "keys", requests: 4, seconds: 10 },
  certificate: { service: "keys", requests: 2, seconds: 5 },
  manifest: { service: "kubernetes", requests: 1, seconds: 1 },
};

/** The slow data source. */
export const report = { service: "storage", requests: 60 };

/** How the names of each service's types start in the AWS provider. */
const awsWords = {
  compute: "ec2",
  identity: "iam",
  balancing: "lb",
  containers: "ecs",
  scaling: "appautoscaling",
  logs: "cloudwatch_log",
  monitoring: "cloudwatch",
  dns: "route53",
  storage: "s3",
  queues: "sqs",
  tables: "dynamodb",
  clusters: "eks",
  databases: "db",
  keys: "kms",
  kubernetes: "kubernetes",
};

/** The types that take minutes to create have their real names. */
const slowNames = { balancer: "aws_lb", database: "aws_db_instance", nat: "aws_nat_gateway" };

/** The provider stands for `hashicorp/aws`, so that landform's rules for that provider apply. */
export const awsNameOf = (type) => slowNames[type] ?? `aws_${awsWords[(types[type] ?? report).service]}_${type}`;

export const sources = { aws: "registry.terraform.io/hashicorp/aws", unlisted: "example.test/bench/aws" };
