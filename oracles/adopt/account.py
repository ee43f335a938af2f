"""Works on a moto account through its API. See accounts.mjs. Each step prints JSON.

Usage: python3 account.py prepare | stacks TEMPLATE... | use ROUND | content | outside
"""
import hashlib
import io
import json
import os
import re
import sys
import zipfile

import boto3
from moto.cloudformation.utils import yaml_tag_constructor
import yaml

client = boto3.client


def prepare():
    """Make what the templates expect to exist, and two objects that their accounts would have besides."""
    ec2, s3 = client("ec2"), client("s3")
    for bucket in ["cluster-files", "access-log-example"]:
        s3.create_bucket(Bucket=bucket)
    # The AWS provider 6.46 crashes on an API whose endpoint has no type.
    client("apigateway").create_rest_api(name="orders", endpointConfiguration={"ipAddressType": "ipv4"})
    client("secretsmanager").create_secret(Name="payments", SecretString="made-up-4711")
    document = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]}
    return {
        "key_pair": ec2.create_key_pair(KeyName="operators")["KeyName"],
        "image": ec2.describe_images(Owners=["amazon"])["Images"][0]["ImageId"],
        "address": ec2.allocate_address(Domain="vpc")["AllocationId"],
        "key": client("kms").create_key(Description="Volumes")["KeyMetadata"]["Arn"],
        "certificate": client("acm").request_certificate(DomainName="example.com")["CertificateArn"],
        "boundary": client("iam").create_policy(PolicyName="boundaries", PolicyDocument=json.dumps(document))["Policy"]["Arn"],
        "zone": client("route53").create_hosted_zone(Name="example.com", CallerReference="1")["HostedZone"]["Id"],
    }


def parameter_values():
    ec2 = client("ec2")
    vpc = ec2.describe_vpcs(Filters=[{"Name": "is-default", "Values": ["true"]}])["Vpcs"][0]["VpcId"]
    in_vpc = [{"Name": "vpc-id", "Values": [vpc]}]
    subnets = ec2.describe_subnets(Filters=in_vpc)["Subnets"][:2]
    return {
        "VPC": vpc,
        "SubnetId": subnets[0]["SubnetId"],
        "Subnets": ",".join(each["SubnetId"] for each in subnets),
        "AZs": ",".join(each["AvailabilityZone"] for each in subnets),
        "SecurityGroups": ec2.describe_security_groups(Filters=in_vpc)["SecurityGroups"][0]["GroupId"],
        "KeyName": "operators",
        "KmsKeyArn": client("kms").list_keys()["Keys"][0]["KeyArn"],
        "CertificateArn": client("acm").list_certificates()["CertificateSummaryList"][0]["CertificateArn"],
        "LatestAmiId": "/aws/service/ami-amazon-linux-latest/amzn2-ami-hvm-x86_64-gp2",
        "OperatorEMail": "operators@example.com",
        "SubscriptionEndPoint": "operators@example.com",
        "EnvName": "prod",
        "LambdaHandlerPath": "index.handler",
        "HashKeyElementName": "id",
        "AppName": "shop",
        "NotificationBucket": "notifications",
        "Name": "shop.example",
    }


def stacks(*templates):
    """Create the stacks, and return their resources. A stack that fails keeps what it has made."""
    yaml.add_multi_constructor("", yaml_tag_constructor)
    formation, values, made = client("cloudformation"), parameter_values(), []
    for template in templates:
        body = open(template).read()
        declared = yaml.load(body, Loader=yaml.Loader).get("Parameters", {})
        parameters = [{"ParameterKey": key, "ParameterValue": values[key]} for key in declared if key in values]
        name = os.path.basename(template).split(".")[0].replace("_", "-")
        try:
            formation.create_stack(StackName=name, TemplateBody=body, Parameters=parameters, Capabilities=["CAPABILITY_NAMED_IAM"])
            resources = formation.describe_stack_resources(StackName=name)["StackResources"]
        except Exception as error:
            print(f"moto cannot create {name}: {str(error)[:150]}", file=sys.stderr)
            continue
        # moto skips the types that it lacks, and lists them without an ID.
        made += [{"address": f"{name}/{each['LogicalResourceId']}", "type": each["ResourceType"], "id": each["PhysicalResourceId"]} for each in resources if each.get("PhysicalResourceId")]
    return made


def files():
    s3 = client("s3")
    return [(bucket["Name"], each["Key"]) for bucket in s3.list_buckets()["Buckets"] for each in s3.list_objects_v2(Bucket=bucket["Name"]).get("Contents", [])]


def functions():
    return [each["FunctionName"] for each in client("lambda").list_functions()["Functions"]]


def secrets():
    return [each["ARN"] for each in client("secretsmanager").list_secrets()["SecretList"]]


def parameters():
    return [each for each in client("ssm").describe_parameters()["Parameters"] if not each["Name"].startswith("/aws/")]


def use(round_name):
    """Rewrite files, deploy functions, rotate secrets and parameters, and write rows."""
    s3, tables, text = client("s3"), client("dynamodb"), f"written-in-round-{round_name}"
    for bucket, key in files():
        s3.put_object(Bucket=bucket, Key=key, Body=text.encode(), ContentType=f"text/{round_name}", Metadata={"round": round_name})
    code = io.BytesIO()
    with zipfile.ZipFile(code, "w") as archive:
        archive.writestr("index.py", f"# {text}\n")
    for name in functions():
        client("lambda").update_function_code(FunctionName=name, ZipFile=code.getvalue())
    for secret in secrets():
        client("secretsmanager").put_secret_value(SecretId=secret, SecretString=text)
    for each in parameters():
        client("ssm").put_parameter(Name=each["Name"], Type=each["Type"], Value=text, Overwrite=True)
    for name in tables.list_tables()["TableNames"]:
        attributes = tables.describe_table(TableName=name)["Table"]["AttributeDefinitions"]
        tables.put_item(TableName=name, Item={each["AttributeName"]: {each["AttributeType"]: round_name} for each in attributes})
    return content()


def content():
    s3, tables = client("s3"), client("dynamodb")
    return {
        **{f"file {bucket}/{key}": hashlib.sha256(s3.get_object(Bucket=bucket, Key=key)["Body"].read()).hexdigest() for bucket, key in files()},
        **{f"function {name}": client("lambda").get_function(FunctionName=name)["Configuration"]["CodeSha256"] for name in functions()},
        **{f"secret {arn}": client("secretsmanager").get_secret_value(SecretId=arn)["SecretString"] for arn in secrets()},
        **{f"parameter {each['Name']}": client("ssm").get_parameter(Name=each["Name"], WithDecryption=True)["Parameter"]["Value"] for each in parameters()},
        **{f"table {name}": json.dumps(tables.scan(TableName=name)["Items"], sort_keys=True) for name in tables.list_tables()["TableNames"]},
    }


def outside():
    """Create the roles and keys that adopted.tf only reads through data blocks. Returns the new ARN of each key."""
    code, arns = open("adopted.tf").read(), {}
    trust = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]}
    for name in re.findall(r'^data "aws_iam_role" .*\n  name = "(.*)"', code, re.M):
        client("iam").create_role(RoleName=name, AssumeRolePolicyDocument=json.dumps(trust))
    for arn in re.findall(r'^data "aws_kms_key" .*\n  key_id = "(.*)"', code, re.M):
        arns[arn] = client("kms").create_key()["KeyMetadata"]["Arn"]
        code = code.replace(arn, arns[arn])
    open("adopted.tf", "w").write(code)
    return arns


step = {"outside": outside, "prepare": prepare, "stacks": stacks, "use": use, "content": content}[sys.argv[1]]
print(json.dumps(step(*sys.argv[2:])))
