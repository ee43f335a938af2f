"""Makes 100 objects in moto through its API, as a person in the console would. See own-objects.mjs.

Usage: python3 own-objects.py ENDPOINT [COPIES]
Prints [type, import ID] for each object as JSON.
"""
import io
import json
import sys
import zipfile

import boto3

endpoint, copies = sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 1
session = boto3.Session(aws_access_key_id="test", aws_secret_access_key="test", region_name="us-east-1")
names = "ec2 iam s3 sns logs events kms ssm secretsmanager dynamodb ecr ecs lambda route53 elbv2 rds apigatewayv2"
ec2, iam, s3, sns, logs, events, kms, ssm, secrets, dynamodb, ecr, ecs, functions, dns, elb, rds, http = (
    session.client(name, endpoint_url=endpoint) for name in names.split()
)
made = []


def note(kind, import_id):
    made.append([f"aws_{kind}", import_id])
    return import_id


def tagged(kind, name):
    return [{"ResourceType": kind, "Tags": [{"Key": "Name", "Value": name}, {"Key": "team", "Value": "shop"}]}]


def policy(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **each} for each in statements]}, indent=2)


def network(p):
    vpc = note("vpc", ec2.create_vpc(CidrBlock="10.1.0.0/16", TagSpecifications=tagged("vpc", f"{p} main"))["Vpc"]["VpcId"])
    ec2.modify_vpc_attribute(VpcId=vpc, EnableDnsHostnames={"Value": True})
    subnets = []
    for index, name in enumerate(["public-a", "public-b", "private-a", "private-b", "data-a", "data-b"]):
        subnet = ec2.create_subnet(VpcId=vpc, CidrBlock=f"10.1.{index}.0/24", AvailabilityZone=f"us-east-1{name[-1]}", TagSpecifications=tagged("subnet", f"{p}-{name}"))
        subnets.append(note("subnet", subnet["Subnet"]["SubnetId"]))
    ec2.modify_subnet_attribute(SubnetId=subnets[0], MapPublicIpOnLaunch={"Value": True})
    gateway = note("internet_gateway", ec2.create_internet_gateway(TagSpecifications=tagged("internet-gateway", p))["InternetGateway"]["InternetGatewayId"])
    ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
    address = note("eip", ec2.allocate_address(Domain="vpc", TagSpecifications=tagged("elastic-ip", f"{p}-nat"))["AllocationId"])
    nat = note("nat_gateway", ec2.create_nat_gateway(SubnetId=subnets[0], AllocationId=address, ConnectivityType="public", TagSpecifications=tagged("natgateway", p))["NatGateway"]["NatGatewayId"])
    for name, via, own in [("public", {"GatewayId": gateway}, subnets[:2]), ("private", {"NatGatewayId": nat}, subnets[2:4])]:
        table = note("route_table", ec2.create_route_table(VpcId=vpc, TagSpecifications=tagged("route-table", f"{p}-{name}"))["RouteTable"]["RouteTableId"])
        ec2.create_route(RouteTableId=table, DestinationCidrBlock="0.0.0.0/0", **via)
        note("route", f"{table}_0.0.0.0/0")
        for subnet in own:
            ec2.associate_route_table(RouteTableId=table, SubnetId=subnet)
            note("route_table_association", f"{subnet}/{table}")
    groups = []
    for name, port in [("balancer", 443), ("web", 8080), ("database", 5432)]:
        group = note("security_group", ec2.create_security_group(GroupName=f"{p}-{name}", Description=f"The {name}", VpcId=vpc)["GroupId"])
        source = {"UserIdGroupPairs": [{"GroupId": groups[-1]}]} if groups else {"IpRanges": [{"CidrIp": "0.0.0.0/0"}]}
        ec2.authorize_security_group_ingress(GroupId=group, IpPermissions=[{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, **source}])
        groups.append(group)
        for rule in ec2.describe_security_group_rules(Filters=[{"Name": "group-id", "Values": [group]}])["SecurityGroupRules"]:
            note(f"vpc_security_group_{'egress' if rule['IsEgress'] else 'ingress'}_rule", rule["SecurityGroupRuleId"])
    rds.create_db_subnet_group(DBSubnetGroupName=f"{p}-data", DBSubnetGroupDescription="Databases", SubnetIds=subnets[4:])
    note("db_subnet_group", f"{p}-data")
    return vpc, subnets, groups


def servers(p, vpc, subnets, groups):
    image = ec2.describe_images(Owners=["amazon"])["Images"][0]["ImageId"]
    for index in range(2):
        server = ec2.run_instances(ImageId=image, InstanceType="t3.small", MinCount=1, MaxCount=1, SubnetId=subnets[2 + index], SecurityGroupIds=[groups[1]], TagSpecifications=tagged("instance", f"{p}-web-{index + 1}"))
        note("instance", server["Instances"][0]["InstanceId"])
    note("ebs_volume", ec2.create_volume(AvailabilityZone="us-east-1a", Size=40, VolumeType="gp2", TagSpecifications=tagged("volume", f"{p}-scratch"))["VolumeId"])
    template = ec2.create_launch_template(LaunchTemplateName=f"{p}-worker", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.micro", "SecurityGroupIds": [groups[1]]})
    note("launch_template", template["LaunchTemplate"]["LaunchTemplateId"])
    balancer = note("lb", elb.create_load_balancer(Name=f"{p}-front", Subnets=subnets[:2], SecurityGroups=[groups[0]], Scheme="internet-facing")["LoadBalancers"][0]["LoadBalancerArn"])
    targets = [note("lb_target_group", elb.create_target_group(Name=f"{p}-{name}", Protocol="HTTP", Port=8080, VpcId=vpc, HealthCheckPath="/health")["TargetGroups"][0]["TargetGroupArn"]) for name in ["web", "api"]]
    listener = note("lb_listener", elb.create_listener(LoadBalancerArn=balancer, Protocol="HTTP", Port=80, DefaultActions=[{"Type": "forward", "TargetGroupArn": targets[0]}])["Listeners"][0]["ListenerArn"])
    rule = elb.create_rule(ListenerArn=listener, Priority=10, Conditions=[{"Field": "path-pattern", "PathPatternConfig": {"Values": ["/api/*"]}}], Actions=[{"Type": "forward", "TargetGroupArn": targets[1]}])
    note("lb_listener_rule", rule["Rules"][0]["RuleArn"])


def storage(p):
    key = kms.create_key(Description=f"Data of {p}", KeyUsage="ENCRYPT_DECRYPT")["KeyMetadata"]
    note("kms_key", key["KeyId"])
    kms.create_alias(AliasName=note("kms_alias", f"alias/{p}-data"), TargetKeyId=key["KeyId"])
    for name in ["assets", "uploads", "backups"]:
        bucket = note("s3_bucket", f"{p}-{name}")
        s3.create_bucket(Bucket=bucket)
        if name != "assets":
            s3.put_bucket_versioning(Bucket=note("s3_bucket_versioning", bucket), VersioningConfiguration={"Status": "Enabled"})
            block = dict.fromkeys(["BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets"], True)
            s3.put_public_access_block(Bucket=note("s3_bucket_public_access_block", bucket), PublicAccessBlockConfiguration=block)
    s3.put_bucket_policy(Bucket=note("s3_bucket_policy", f"{p}-assets"), Policy=policy({"Principal": "*", "Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{p}-assets/*"}))
    encryption = {"Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key["Arn"]}}]}
    s3.put_bucket_encryption(Bucket=note("s3_bucket_server_side_encryption_configuration", f"{p}-backups"), ServerSideEncryptionConfiguration=encryption)
    tables = []
    for name, capacity in [("orders", {"BillingMode": "PAY_PER_REQUEST"}), ("carts", {"ProvisionedThroughput": {"ReadCapacityUnits": 5, "WriteCapacityUnits": 2}})]:
        table = dynamodb.create_table(TableName=note("dynamodb_table", f"{p}-{name}"), KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}], AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}], **capacity)
        tables.append(table["TableDescription"]["TableArn"])
    for name in ["web", "worker", "search"]:
        ecr.create_repository(repositoryName=note("ecr_repository", f"{p}/{name}"), imageTagMutability="IMMUTABLE")
    for name, kind, value in [("database-password", "SecureString", f"SECRET-{p}-4711"), ("theme", "String", "dark"), ("currency", "String", "EUR"), ("hosts", "StringList", "a,b")]:
        ssm.put_parameter(Name=note("ssm_parameter", f"/{p}/{name}"), Type=kind, Value=value)
    secret = note("secretsmanager_secret", secrets.create_secret(Name=f"{p}/payments", Description="The payment service", KmsKeyId=key["Arn"])["ARN"])
    version = secrets.put_secret_value(SecretId=secret, SecretString=json.dumps({"user": "shop", "password": f"SECRET-{p}-0815"}))["VersionId"]
    note("secretsmanager_secret_version", f"{secret}|{version}")
    return tables, secret


def access(p, tables, secret):
    roles = {}
    for name, service in [("web", "ec2"), ("mailer", "lambda"), ("task", "ecs-tasks"), ("report", "glue")]:
        trust = policy({"Principal": {"Service": f"{service}.amazonaws.com"}, "Action": "sts:AssumeRole"})
        roles[name] = iam.create_role(RoleName=note("iam_role", f"{p}-{name}"), AssumeRolePolicyDocument=trust, Description=f"For the {name}")["Role"]["Arn"]
    documents = {
        "ReadUploads": {"Action": ["s3:GetObject", "s3:ListBucket"], "Resource": [f"arn:aws:s3:::{p}-uploads", f"arn:aws:s3:::{p}-uploads/*"]},
        "WriteOrders": {"Action": "dynamodb:PutItem", "Resource": tables},
        "ReadPayments": {"Action": "secretsmanager:GetSecretValue", "Resource": secret},
    }
    policies = [note("iam_policy", iam.create_policy(PolicyName=f"{p}{name}", PolicyDocument=policy(each))["Policy"]["Arn"]) for name, each in documents.items()]
    for role, arn in [("web", policies[0]), ("web", policies[1]), ("task", policies[2]), ("report", policies[0])]:
        iam.attach_role_policy(RoleName=f"{p}-{role}", PolicyArn=arn)
        note("iam_role_policy_attachment", f"{p}-{role}/{arn}")
    iam.put_role_policy(RoleName=f"{p}-mailer", PolicyName="send", PolicyDocument=policy({"Action": "ses:SendEmail", "Resource": "*"}))
    note("iam_role_policy", f"{p}-mailer:send")
    for name in ["deploy", "backup", "support", "audit"]:
        iam.create_user(UserName=note("iam_user", f"{p}-{name}"), Tags=[{"Key": "team", "Value": "shop"}])
    iam.attach_user_policy(UserName=f"{p}-backup", PolicyArn=policies[0])
    note("iam_user_policy_attachment", f"{p}-backup/{policies[0]}")
    return roles


def services(p, roles):
    code = io.BytesIO()
    with zipfile.ZipFile(code, "w") as archive:
        archive.writestr("index.py", "def handler(event, context): pass\n")
    topics = [note("sns_topic", sns.create_topic(Name=f"{p}-{name}")["TopicArn"]) for name in ["alerts", "orders", "refunds"]]
    settings = {"TOPIC": topics[1], "STAGE": "production", "DB_PASSWORD": f"SECRET-{p}-4711", "MAIL_API_KEY": f"SECRET-{p}-2342"}
    function = functions.create_function(FunctionName=note("lambda_function", f"{p}-mailer"), Runtime="python3.12", Role=roles["mailer"], Handler="index.handler", Code={"ZipFile": code.getvalue()}, Timeout=30, Environment={"Variables": settings})["FunctionArn"]
    note("sns_topic_subscription", sns.subscribe(TopicArn=topics[1], Protocol="lambda", Endpoint=function)["SubscriptionArn"])
    for name, schedule in [("nightly", "cron(0 3 * * ? *)"), ("hourly", "rate(1 hour)")]:
        rule = events.put_rule(Name=note("cloudwatch_event_rule", f"{p}-{name}"), ScheduleExpression=schedule)["RuleArn"]
        events.put_targets(Rule=f"{p}-{name}", Targets=[{"Id": "mailer", "Arn": function}])
        note("cloudwatch_event_target", f"{p}-{name}/mailer")
    functions.add_permission(FunctionName=f"{p}-mailer", StatementId="hourly", Action="lambda:InvokeFunction", Principal="events.amazonaws.com", SourceArn=rule)
    note("lambda_permission", f"{p}-mailer/hourly")
    for name, days in [("web", 30), ("worker", 7), ("audit", 365), ("mailer", 14), ("search", 3)]:
        logs.create_log_group(logGroupName=note("cloudwatch_log_group", f"/{p}/{name}"))
        logs.put_retention_policy(logGroupName=f"/{p}/{name}", retentionInDays=days)
    logs.put_metric_filter(logGroupName=f"/{p}/web", filterName="errors", filterPattern="ERROR", metricTransformations=[{"metricName": "Errors", "metricNamespace": p, "metricValue": "1"}])
    note("cloudwatch_log_metric_filter", f"/{p}/web:errors")
    container = {"name": "web", "image": "nginx:1.27", "memory": 256, "essential": True, "environment": [{"name": "SESSION_SECRET", "value": f"SECRET-{p}-1337"}]}
    note("ecs_task_definition", ecs.register_task_definition(family=f"{p}-web", taskRoleArn=roles["task"], containerDefinitions=[container])["taskDefinition"]["taskDefinitionArn"])
    zone = note("route53_zone", dns.create_hosted_zone(Name=f"{p}.example", CallerReference=p, HostedZoneConfig={"Comment": "The shop"})["HostedZone"]["Id"].split("/")[-1])
    for name, kind, value in [("www", "A", "192.0.2.10"), ("mail", "MX", f"10 mx.{p}.example"), ("docs", "CNAME", f"www.{p}.example"), ("api", "A", "192.0.2.11"), ("status", "A", "192.0.2.12")]:
        record = {"Name": f"{name}.{p}.example", "Type": kind, "TTL": 300, "ResourceRecords": [{"Value": value}]}
        dns.change_resource_record_sets(HostedZoneId=zone, ChangeBatch={"Changes": [{"Action": "CREATE", "ResourceRecordSet": record}]})
        note("route53_record", f"{zone}_{name}.{p}.example_{kind}")
    note("apigatewayv2_api", http.create_api(Name=f"{p}-hooks", ProtocolType="HTTP")["ApiId"])


for copy in range(copies):
    prefix = "shop" if copy == 0 else f"shop{copy}"
    servers(prefix, *network(prefix))
    services(prefix, access(prefix, *storage(prefix)))
print(json.dumps(made))
