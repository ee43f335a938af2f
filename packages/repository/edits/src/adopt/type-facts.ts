// What `adopt` knows about single resource types, because no schema says it. A type without an entry is adopted from its
// schema alone. A path such as `a.b` leads through nested blocks and lists.

import { matchesName } from "@landform/system";

export interface TypeFacts {
  /** An object of this type is data that programs write. A pattern leaves it out, and its block ignores all changes. */
  readonly isContent?: true;
  /** The arguments that hold what programs deploy or rewrite, the usual one first. A block ignores changes to them. */
  readonly content?: readonly string[];
  /** The arguments that only describe the content, besides those that are named like a checksum. They are never written. */
  readonly contentVersion?: readonly string[];
  /** What a service or a deployment changes in ordinary use. A block ignores changes to it. */
  readonly changing?: readonly Changing[];
  /** Arguments that follow from the value at another path. They are left out if that path has a value. */
  readonly followsFrom?: Readonly<Record<string, string>>;
  /** An argument of the form `KIND/ID`, whose ID may look like an ordinary word. */
  readonly prefixedId?: string;
  /** An object that meets one of these conditions was made by the service itself, so a pattern leaves it out. */
  readonly madeByService?: readonly Condition[];
  /** The other types whose objects appear in this type's list, each with its condition. The first match counts. */
  readonly alsoLists?: Readonly<Record<string, Condition>>;
  /**
   * The paths at which this type has the IDs of other objects that its block can describe inline, such as a server's
   * volumes.
   */
  readonly inline?: readonly string[];
  /** For a type that cannot be listed: where other objects have its import IDs, as `TYPE.PATH`. */
  readonly namedIn?: readonly string[];
  /** For a type that cannot be listed: how the attributes of another object make up its import ID. */
  readonly composedIn?: IdTemplate;
  /** For a type that cannot be listed: where all its import IDs are. */
  readonly listedIn?: DataList;
  /** For a type that is listed within a parent which cannot be listed: the list's argument, and its values. */
  readonly listedWithin?: DataList & { readonly argument: string };
  /** For a type that cannot be listed: the arguments that its import ID consists of, with `_` between their values. */
  readonly idParts?: readonly string[];
  /** The attributes whose names make up the import ID, with `/` between them. For types where a wrong guess takes minutes. */
  readonly idPath?: readonly string[];
  /** Patterns that the IDs and ARNs of this type match. They tell which `data` block can look up an ID. */
  readonly ids?: readonly string[];
  /** Patterns of IDs that are the same in every account, and so stay literal. */
  readonly fixedIds?: readonly string[];
  /** The data source's arguments that find the corresponding object in any account, such as `default` for a VPC. */
  readonly foundBy?: readonly string[];
}

export interface Changing extends Pick<Condition, "where"> {
  /** A path leads through the first block of each list. */
  readonly paths: readonly string[];
  /** The subject and verb of the comment in the code. */
  readonly cause: string;
  /** The present value is of no use to a new object, so it is left out. */
  readonly isUnwritten?: true;
}

export interface Condition {
  /** For each path, a pattern that all its values must match. An empty one allows only no value, `false` or 0. */
  readonly where?: Readonly<Record<string, string>>;
  readonly owner?: Owner;
  /** Requires the object's ID to be in this list. */
  readonly among?: DataList;
}

/** A related object that must exist and meet the conditions, such as the VPC of a route table. */
export interface Owner extends Condition {
  readonly type: string;
  /** The path of the owner's import ID in the owned object. */
  readonly id: string;
  /** A path in the owned object, and one in the owner that has the same value. */
  readonly same?: readonly [string, string];
}

export interface IdTemplate {
  /** The resource type of the object whose attributes fill the template. */
  readonly type: string;
  /**
   * The ID's template. `{name}` is replaced by that attribute of the other object, or by its part after the last slash.
   */
  readonly template: string;
}

/** The IDs that a data source gives. */
export interface DataList {
  readonly source: string;
  /** The data source describes one object, so it is read with the ID of each found object of the type `source`. */
  readonly isPerObject?: true;
  readonly path: string;
  readonly filter?: { readonly name: string; readonly values: readonly string[] };
}

export function resourceTypeFacts(type: string): TypeFacts {
  return (Object.hasOwn(table, type) && table[type]) || {};
}

/** The types whose IDs or ARNs have the form of `id`. */
export function typesWithId(id: string): readonly string[] {
  return Object.keys(table).filter((type) => table[type]?.ids?.some((pattern) => matchesName(id, pattern)));
}

const defaultVpcs: DataList = { source: "aws_vpcs", path: "ids", filter: { name: "is-default", values: ["true"] } };
const defaultGateway: Condition = { owner: { type: "aws_vpc", id: "vpc_id", among: defaultVpcs } };
const volumes = { source: "aws_ebs_volumes", path: "ids" };
const rootVolumes: DataList = { ...volumes, filter: { name: "attachment.device", values: ["/dev/sda1", "/dev/xvda"] } };
const volumesOfServers: DataList = {
  ...volumes,
  filter: { name: "attachment.delete-on-termination", values: ["true"] },
};
const defaultDhcpOptions: Condition = {
  where: { domain_name: "*.internal", domain_name_servers: "AmazonProvidedDNS", ntp_servers: "", tags: "" },
};
const inDefaultGroup: Owner = { type: "aws_security_group", id: "security_group_id", where: { name: "default" } };
const serviceRole = "arn:*:iam::*:role/aws-service-role/*";
const ecsClusters: DataList = { source: "aws_ecs_clusters", path: "cluster_arns" };
const databases: DataList = { source: "aws_db_instances", path: "instance_identifiers" };
const databaseClusters: DataList = { source: "aws_rds_clusters", path: "cluster_identifiers" };
const withEngine = (list: DataList, ...values: readonly string[]): DataList => ({
  ...list,
  filter: { name: "engine", values },
});
const ofBucket = ["aws_s3_bucket.id"];

const scaled = (...paths: readonly string[]): Changing => ({ paths, cause: "Scaling changes" });
const deployed = (...paths: readonly string[]): Changing => ({ paths, cause: "Deployments change" });
const upgraded = (...paths: readonly string[]): Changing => ({ paths, cause: "Automatic upgrades change" });
const members = (...paths: readonly string[]): Changing => ({ ...scaled(...paths), isUnwritten: true });
const ifSet = (path: string, fact: Changing): Changing => ({ ...fact, where: { [path]: "*" } });
const templateVersion: Changing = {
  ...deployed("launch_template.version"),
  where: { "launch_template.version": "[0-9]*" },
};
const minorVersion: Changing = { ...upgraded("engine_version"), where: { auto_minor_version_upgrade: "true" } };

const aws: Readonly<Record<string, TypeFacts>> = {
  aws_dynamodb_table_item: { isContent: true, content: ["item"] },
  aws_s3_bucket_object: { isContent: true, content: ["source", "content", "content_base64"] },
  aws_s3_object: { isContent: true, content: ["source", "content", "content_base64"] },
  aws_secretsmanager_secret_version: {
    isContent: true,
    content: ["secret_string", "secret_binary"],
    contentVersion: ["version_stages"],
  },
  aws_lambda_function: { content: ["filename", "image_uri"] },
  aws_lambda_layer_version: { content: ["filename"] },
  aws_mwaa_environment: {
    content: [],
    contentVersion: ["plugins_s3_object_version", "requirements_s3_object_version", "startup_script_s3_object_version"],
  },
  aws_synthetics_canary: { content: ["zip_file"] },
  aws_ssm_parameter: { content: ["value", "insecure_value"], madeByService: [{ where: { name: "/aws/*" } }] },

  aws_vpc: { ids: ["vpc-*"], foundBy: ["default"] },
  aws_subnet: { ids: ["subnet-*"], foundBy: ["default_for_az", "availability_zone"] },
  aws_internet_gateway: { madeByService: [defaultGateway] },
  aws_route_table: {
    madeByService: [{ owner: { type: "aws_vpc", id: "vpc_id", same: ["id", "default_route_table_id"] } }],
  },
  aws_route: {
    madeByService: [
      { where: { gateway_id: "local" } },
      { where: { origin: "EnableVgwRoutePropagation" } },
      { owner: { type: "aws_internet_gateway", id: "gateway_id", ...defaultGateway } },
    ],
  },
  aws_security_group: { madeByService: [{ where: { name: "default" } }], ids: ["sg-*"], foundBy: ["name", "vpc_id"] },
  aws_vpc_security_group_egress_rule: {
    madeByService: [{ where: { ip_protocol: "-1" }, owner: inDefaultGroup }],
  },
  aws_vpc_security_group_ingress_rule: {
    madeByService: [
      { where: { ip_protocol: "-1" }, owner: { ...inDefaultGroup, same: ["referenced_security_group_id", "id"] } },
    ],
  },
  aws_network_acl: {
    listedIn: { source: "aws_network_acls", path: "ids", filter: { name: "default", values: ["false"] } },
  },
  aws_route_table_association: { madeByService: [{ where: { subnet_id: "", gateway_id: "" } }] },
  aws_instance: {
    inline: ["root_block_device.volume_id", "ebs_block_device.volume_id"],
    followsFrom: { security_groups: "vpc_security_group_ids", ipv6_address_count: "ipv6_addresses" },
  },
  // Tasks and pods register by IP address.
  aws_lb_target_group_attachment: { madeByService: [{ where: { target_id: "[0-9]*[.:]*" } }] },
  // Only services can put an exclamation mark into a name, as in `rds!db-`.
  aws_secretsmanager_secret: { madeByService: [{ where: { name: "*!*" } }] },
  aws_ebs_volume: { madeByService: [{ among: rootVolumes }, { among: volumesOfServers }] },
  aws_volume_attachment: {
    madeByService: [
      { owner: { type: "aws_ebs_volume", id: "volume_id", among: rootVolumes } },
      { owner: { type: "aws_ebs_volume", id: "volume_id", among: volumesOfServers } },
    ],
  },
  aws_route53_record: {
    madeByService: [
      { where: { type: "SOA" } },
      { where: { type: "NS" }, owner: { type: "aws_route53_zone", id: "zone_id", same: ["name", "name"] } },
    ],
  },
  aws_route53_resolver_rule: { madeByService: [{ where: { id: "rslvr-autodefined-*" } }] },
  aws_route53_resolver_rule_association: { madeByService: [{ where: { id: "rslvr-autodefined-*" } }] },
  aws_s3_bucket_acl: {
    madeByService: [
      {
        where: {
          "access_control_policy.grant.permission": "FULL_CONTROL",
          "access_control_policy.grant.grantee.type": "CanonicalUser",
          "access_control_policy.grant.1": "",
        },
      },
    ],
  },
  aws_s3_bucket_server_side_encryption_configuration: {
    madeByService: [{ where: { "rule.apply_server_side_encryption_by_default.sse_algorithm": "AES256" } }],
  },
  aws_s3_bucket_versioning: { madeByService: [{ where: { "versioning_configuration.status": "Disabled" } }] },
  aws_sns_topic_policy: {
    madeByService: [{ where: { "policy.Statement.Sid": "__default_statement_ID", "policy.Statement.1": "" } }],
  },
  aws_cloudwatch_event_rule: { madeByService: [{ where: { name: "AutoScalingManagedRule" } }] },
  aws_iam_role: { madeByService: [{ where: { arn: serviceRole } }], ids: ["arn:*:iam::*:role/*"] },
  aws_iam_role_policy_attachment: { madeByService: [{ where: { role: "AWSServiceRoleFor*" } }] },
  aws_iam_policy: { ids: ["arn:*:iam::*:policy/*"], fixedIds: ["arn:*:iam::aws:policy/*"] },
  aws_kms_alias: { madeByService: [{ where: { name: "alias/aws/*" } }] },
  aws_api_gateway_resource: { madeByService: [{ where: { path: "/" } }] },
  aws_kms_key: {
    madeByService: [{ where: { description: "Default *key that protects my *" } }],
    ids: ["arn:*:kms:*:key/*"],
  },

  aws_autoscaling_group: {
    listedIn: { source: "aws_autoscaling_groups", path: "names" },
    changing: [scaled("desired_capacity"), templateVersion],
    followsFrom: { availability_zones: "vpc_zone_identifier" },
  },
  aws_elb: { changing: [members("instances")], followsFrom: { availability_zones: "subnets" } },
  aws_lb: { followsFrom: { subnets: "subnet_mapping.allocation_id" } },
  aws_nat_gateway: { followsFrom: { secondary_private_ip_address_count: "secondary_private_ip_addresses" } },
  aws_network_interface: {
    followsFrom: {
      private_ips_count: "private_ips",
      ipv4_prefix_count: "ipv4_prefixes",
      ipv6_address_count: "ipv6_addresses",
      ipv6_prefix_count: "ipv6_prefixes",
    },
  },
  aws_apigatewayv2_route: { prefixedId: "target" },
  aws_api_gateway_stage: { changing: [deployed("deployment_id")] },
  aws_apprunner_service: { changing: [deployed("source_configuration.image_repository.image_identifier")] },
  aws_appstream_fleet: { changing: [scaled("compute_capacity.desired_instances")] },
  aws_batch_compute_environment: { changing: [scaled("compute_resources.desired_vcpus")] },
  aws_ec2_fleet: { changing: [scaled("target_capacity_specification.total_target_capacity")] },
  aws_ecs_service: {
    idPath: ["cluster", "name"],
    listedWithin: { ...ecsClusters, argument: "cluster" },
    changing: [
      scaled("desired_count"),
      deployed("task_definition"),
      { ...deployed("load_balancer"), where: { "deployment_controller.type": "CODE_DEPLOY" } },
    ],
  },
  aws_ecs_task_set: { changing: [scaled("scale")] },
  aws_eks_node_group: { changing: [scaled("scaling_config.desired_size"), templateVersion] },
  aws_elastic_beanstalk_environment: { changing: [deployed("version_label")] },
  aws_emr_instance_group: { changing: [scaled("instance_count")] },
  aws_launch_template: { changing: [deployed("default_version", "image_id")] },
  aws_lambda_alias: { changing: [deployed("function_version", "routing_config")] },
  aws_lambda_provisioned_concurrency_config: { changing: [scaled("provisioned_concurrent_executions")] },
  aws_spot_fleet_request: { changing: [scaled("target_capacity")] },

  aws_db_instance: {
    listedIn: databases,
    alsoLists: {
      aws_rds_cluster_instance: { where: { engine: "aurora-*" } },
      aws_docdb_cluster_instance: { where: { engine: "docdb" } },
      aws_neptune_cluster_instance: { where: { engine: "neptune" } },
      // A Multi-AZ cluster creates its own instances. Only a read as a cluster's instance shows the membership.
      aws_rds_cluster: {
        owner: { type: "aws_rds_cluster_instance", id: "identifier", where: { cluster_identifier: "*" } },
      },
    },
    changing: [minorVersion, ifSet("max_allocated_storage", scaled("allocated_storage"))],
    followsFrom: { db_name: "replicate_source_db", username: "replicate_source_db" },
  },
  // A cluster does not show whether it is upgraded automatically: its instances decide that.
  aws_rds_cluster: {
    listedIn: databaseClusters,
    alsoLists: {
      aws_docdb_cluster: { where: { engine: "docdb" } },
      aws_neptune_cluster: { where: { engine: "neptune" } },
    },
    changing: [upgraded("engine_version"), members("cluster_members")],
  },
  aws_docdb_cluster: { listedIn: withEngine(databaseClusters, "docdb"), changing: [members("cluster_members")] },
  aws_neptune_cluster: { listedIn: withEngine(databaseClusters, "neptune"), changing: [upgraded("engine_version")] },
  aws_rds_cluster_instance: {
    listedIn: withEngine(databases, "aurora-mysql", "aurora-postgresql"),
    changing: [minorVersion],
  },
  aws_docdb_cluster_instance: { listedIn: withEngine(databases, "docdb") },
  aws_neptune_cluster_instance: { listedIn: withEngine(databases, "neptune"), changing: [minorVersion] },
  aws_dms_replication_instance: { changing: [minorVersion] },
  aws_memorydb_cluster: { changing: [minorVersion] },
  aws_mq_broker: { changing: [minorVersion] },
  aws_elasticache_cluster: { changing: [minorVersion] },
  aws_elasticache_replication_group: {
    changing: [
      minorVersion,
      { ...scaled("num_node_groups", "replicas_per_node_group"), where: { cluster_mode: "enabled" } },
    ],
    followsFrom: { num_cache_clusters: "cluster_enabled" },
  },
  aws_redshift_cluster: { changing: [ifSet("allow_version_upgrade", upgraded("cluster_version"))] },
  aws_msk_cluster: { changing: [scaled("broker_node_group_info.storage_info.ebs_storage_info.volume_size")] },
  // Inline indexes are a set, so their capacity cannot be ignored alone.
  aws_dynamodb_table: {
    changing: [ifSet("read_capacity", scaled("read_capacity", "write_capacity", "global_secondary_index"))],
  },
  aws_dynamodb_global_secondary_index: { changing: [scaled("provisioned_throughput")] },

  aws_ecs_cluster: { listedIn: ecsClusters },
  aws_db_parameter_group: {
    namedIn: ["aws_db_instance.parameter_group_name"],
    madeByService: [{ where: { name: "default.*" } }],
  },
  aws_db_option_group: {
    namedIn: ["aws_db_instance.option_group_name"],
    madeByService: [{ where: { name: "default:*" } }],
  },
  aws_vpc_dhcp_options: { namedIn: ["aws_vpc.dhcp_options_id"], ids: ["dopt-*"], madeByService: [defaultDhcpOptions] },
  aws_vpc_dhcp_options_association: {
    namedIn: ["aws_vpc.id"],
    madeByService: [
      { where: { dhcp_options_id: "default" } },
      { owner: { type: "aws_vpc_dhcp_options", id: "dhcp_options_id", ...defaultDhcpOptions } },
    ],
  },
  aws_vpc_ipv4_cidr_block_association: {
    listedIn: { source: "aws_vpc", path: "cidr_block_associations.association_id", isPerObject: true },
    madeByService: [{ owner: { type: "aws_vpc", id: "vpc_id", same: ["cidr_block", "cidr_block"] } }],
  },
  aws_apigatewayv2_integration: { composedIn: { type: "aws_apigatewayv2_route", template: "{api_id}/{target}" } },
  aws_apigatewayv2_stage: {
    composedIn: { type: "aws_apigatewayv2_api", template: "{id}/$default" },
    changing: [deployed("deployment_id")],
    followsFrom: { deployment_id: "auto_deploy" },
  },
  aws_default_route_table: { namedIn: ["aws_vpc.id"], madeByService: [{}] },
  aws_security_group_rule: {
    idParts: [
      "security_group_id",
      "type",
      "protocol",
      "from_port",
      "to_port",
      "cidr_blocks",
      "ipv6_cidr_blocks",
      "prefix_list_ids",
      "source_security_group_id",
    ],
  },
  aws_kinesis_stream: {
    namedIn: ["aws_lambda_event_source_mapping.event_source_arn"],
    ids: ["arn:*:kinesis:*:stream/*"],
  },
  aws_iam_instance_profile: {
    namedIn: [
      "aws_instance.iam_instance_profile",
      "aws_launch_template.iam_instance_profile.name",
      "aws_launch_template.iam_instance_profile.arn",
    ],
  },
  aws_s3_bucket_cors_configuration: { namedIn: ofBucket },
  aws_s3_bucket_website_configuration: { namedIn: ofBucket },
  aws_s3_bucket_notification: {
    namedIn: ofBucket,
    madeByService: [{ where: { eventbridge: "", lambda_function: "", queue: "", topic: "" } }],
  },
};

const azure: Readonly<Record<string, TypeFacts>> = {
  azurerm_container_app: { changing: [deployed("template.container.image")] },
  azurerm_kubernetes_cluster: {
    changing: [
      ifSet("default_node_pool.max_count", scaled("default_node_pool.node_count")),
      ifSet("automatic_upgrade_channel", upgraded("kubernetes_version", "default_node_pool.orchestrator_version")),
    ],
  },
  azurerm_kubernetes_cluster_node_pool: { changing: [ifSet("max_count", scaled("node_count"))] },
  azurerm_linux_virtual_machine_scale_set: { changing: [scaled("instances")] },
  azurerm_orchestrated_virtual_machine_scale_set: { changing: [scaled("instances")] },
  azurerm_windows_virtual_machine_scale_set: { changing: [scaled("instances")] },
  azurerm_postgresql_flexible_server: { changing: [ifSet("auto_grow_enabled", scaled("storage_mb"))] },
  azurerm_service_plan: { changing: [scaled("worker_count")] },
  azurerm_key_vault_secret: { content: ["value"] },
  azurerm_storage_blob: { isContent: true, content: ["source", "source_content"] },
  azurerm_storage_share_file: { isContent: true, content: ["source"] },
  azurerm_storage_table_entity: { isContent: true, content: ["entity"] },
  azurerm_mssql_database: { madeByService: [{ where: { name: "master" } }] },
  azurerm_resource_group: { madeByService: [{ where: { name: "NetworkWatcherRG" } }] },
};

const google: Readonly<Record<string, TypeFacts>> = {
  google_cloud_run_service: { changing: [deployed("template.spec.containers.image")] },
  google_cloud_run_v2_service: { changing: [deployed("template.containers.image", "client", "client_version")] },
  google_compute_instance_group_manager: { changing: [scaled("target_size")] },
  google_compute_region_instance_group_manager: { changing: [scaled("target_size")] },
  google_compute_target_pool: { changing: [members("instances")] },
  google_container_cluster: { changing: [upgraded("node_version")] },
  google_container_node_pool: {
    changing: [
      ifSet("autoscaling", scaled("node_count", "initial_node_count")),
      ifSet("management.auto_upgrade", upgraded("version")),
    ],
  },
  google_sql_database_instance: {
    changing: [ifSet("settings.disk_autoresize", scaled("settings.disk_size")), upgraded("maintenance_version")],
  },
  google_firestore_document: { isContent: true, content: ["fields"] },
  google_secret_manager_secret_version: { isContent: true, content: ["secret_data"] },
  google_storage_bucket_object: { isContent: true, content: ["source", "content"] },
  google_service_account: {
    madeByService: [
      { where: { email: "*-compute@developer.gserviceaccount.com" } },
      { where: { email: "*@appspot.gserviceaccount.com" } },
    ],
  },
};

const workload: TypeFacts = { changing: [scaled("spec.replicas"), deployed("spec.template.spec.container.image")] };

const kubernetes: Readonly<Record<string, TypeFacts>> = {
  kubernetes_deployment: workload,
  kubernetes_deployment_v1: workload,
  kubernetes_stateful_set: workload,
  kubernetes_stateful_set_v1: workload,
  kubernetes_secret: { content: ["data", "binary_data"] },
  kubernetes_secret_v1: { content: ["data", "binary_data"] },
};

const vault: Readonly<Record<string, TypeFacts>> = {
  vault_generic_secret: { content: ["data_json"] },
  vault_kv_secret: { content: ["data_json"] },
  vault_kv_secret_v2: { content: ["data_json"] },
};

const table = { ...aws, ...azure, ...google, ...kubernetes, ...vault };
