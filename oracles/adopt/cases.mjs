// The accounts and modules on which `adopt` is measured. A path starts with the name of a public repository's clone:
//
//   kubernetes/kops at 268927e264                  aws-cloudformation/aws-cloudformation-templates at 142ce6f
//   aws-samples/serverless-patterns at fb7b5d06c   widdix/aws-cf-templates at 1a9f04f
//   terraform-aws-modules/terraform-aws-NAME: alb 87f1c9c, ec2-instance 56b7f8a, lambda 23d00f7, rds fa183b6,
//   s3-bucket dd0c434, security-group 3cf4e1a, sqs cc15171 and vpc 82d1929

const inside = (directory, names) => names.map((name) => `${directory}/${name}`);

/** `modules` are applied by Terraform, and `stacks` by moto's CloudFormation. */
export const accounts = {
  cluster: {
    modules: ["kops/tests/integration/update_cluster/complex"],
    stacks: inside("aws-cloudformation-templates", [
      "AutoScaling/AutoScalingMultiAZWithNotifications.json",
      "DynamoDB/DynamoDB_Secondary_Indexes.json",
      "DynamoDB/DynamoDB_Table.json",
      "EC2/EC2InstanceWithSecurityGroupSample.json",
      "EC2/EIP_With_Association.json",
      "ElasticLoadBalancing/ELBStickinessSample.json",
      "Lambda/LambdaSample.json",
      "S3/S3_LambdaTrigger.json",
      "S3/compliant-bucket.json",
      "SNS/SNSTopic.json",
      "SQS/SQSStandardQueue.json",
      "VPC/VPC_With_Managed_NAT_And_Private_Subnet.json",
    ]),
  },
  serverless: {
    modules: inside("serverless-patterns", [
      "alb-lambda-terraform",
      "apigw-http-api-lambda-terraform",
      "apigw-lambda-dynamodb-terraform",
      "dynamodb-streams-lambda-terraform",
      "eventbridge-schedule-ecs-terraform",
      "eventbridge-sqs-terraform",
      "kinesis-lambda-terraform",
      "lambda-layer-terraform",
      "lambda-ssm-parameter-terraform",
      "s3-sqs-lambda-terraform",
      "sfn-sns-tf",
      "sns-sqs-fanout-tf",
    ]),
    stacks: inside("aws-cf-templates", ["operations/alert.yaml", "security/kms-key.yaml", "vpc/zone-public.yaml"]),
  },
};

/** The calls whose state is lost. `SOURCES` stands for the directory of the clones. */
export const lostModules = `
module "vpc" {
  source             = "SOURCES/terraform-aws-vpc"
  name               = "shop"
  cidr               = "10.0.0.0/16"
  azs                = ["us-east-1a", "us-east-1b"]
  public_subnets     = ["10.0.1.0/24", "10.0.2.0/24"]
  private_subnets    = ["10.0.11.0/24", "10.0.12.0/24"]
  database_subnets   = ["10.0.21.0/24", "10.0.22.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}

module "firewall" {
  source              = "SOURCES/terraform-aws-security-group"
  name                = "shop-database"
  vpc_id              = module.vpc.vpc_id
  ingress_cidr_blocks = ["10.0.0.0/16"]
  ingress_rules       = ["mysql-tcp"]
  egress_rules        = ["all-all"]
}

module "server" {
  source                      = "SOURCES/terraform-aws-ec2-instance"
  name                        = "shop-web"
  subnet_id                   = module.vpc.private_subnets[0]
  create_iam_instance_profile = true
  iam_role_policies           = { ssm = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore" }
}

module "database" {
  source                      = "SOURCES/terraform-aws-rds"
  identifier                  = "shop"
  engine                      = "mysql"
  engine_version              = "8.0"
  family                      = "mysql8.0"
  major_engine_version        = "8.0"
  instance_class              = "db.t3.micro"
  allocated_storage           = 20
  username                    = "shop"
  create_db_subnet_group      = true
  subnet_ids                  = module.vpc.database_subnets
  vpc_security_group_ids      = [module.firewall.security_group_id]
  create_monitoring_role      = true
  monitoring_interval         = 30
  manage_master_user_password = true
}

module "balancer" {
  source                       = "SOURCES/terraform-aws-alb"
  name                         = "shop"
  vpc_id                       = module.vpc.vpc_id
  subnets                      = module.vpc.public_subnets
  security_group_ingress_rules = { http = { from_port = 80, to_port = 80, ip_protocol = "tcp", cidr_ipv4 = "0.0.0.0/0" } }
  listeners                    = { http = { port = 80, protocol = "HTTP", forward = { target_group_key = "web" } } }
  target_groups                = { web = { name_prefix = "web", protocol = "HTTP", port = 80, target_id = module.server.id } }
}

module "bucket" {
  source                                = "SOURCES/terraform-aws-s3-bucket"
  bucket                                = "shop-uploads"
  versioning                            = { enabled = true }
  control_object_ownership              = true
  attach_deny_insecure_transport_policy = true
  cors_rule                             = [{ allowed_methods = ["GET"], allowed_origins = ["*"] }]
}

module "queue" {
  source     = "SOURCES/terraform-aws-sqs"
  name       = "shop-orders"
  create_dlq = true
  # moto lacks this setting.
  create_dlq_redrive_allow_policy = false
}

module "function" {
  source                 = "SOURCES/terraform-aws-lambda"
  function_name          = "shop-mailer"
  handler                = "index.handler"
  runtime                = "python3.12"
  create_package         = false
  local_existing_package = "code.zip"
  event_source_mapping   = { orders = { event_source_arn = module.queue.queue_arn } }
}
`;
