"""Plays the services and controllers of an account that is in use. See accounts.mjs.

Usage: python3 workloads.py start | operate. Each step prints a JSON list of what it has done.
"""
import json
import sys
import uuid

import boto3

ec2, scaling, ecs, rds, tables, balancers, iam, events = map(
    boto3.client, ["ec2", "autoscaling", "ecs", "rds", "dynamodb", "elbv2", "iam", "events"]
)
image = "ami-12c6146b"
subnet = ec2.describe_subnets(Filters=[{"Name": "default-for-az", "Values": ["true"]}])["Subnets"][0]
single_sign_on = "/aws-reserved/sso.amazonaws.com/"


def tagged(kind, key):
    return [{"ResourceType": kind, "Tags": [{"Key": key, "Value": "shop"}]}]


def with_tag(key):
    return [{"Name": "tag-key", "Values": [key]}]


def register_task(release):
    containers = [{"name": "web", "image": f"shop:{release}", "memory": 128}]
    return ecs.register_task_definition(family="shop", containerDefinitions=containers)["taskDefinition"]["taskDefinitionArn"]


def create_owned_objects():
    suffix = uuid.uuid4().hex[:16]
    for key in ["karpenter.sh/nodepool", "eks:nodegroup-name"]:
        ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, TagSpecifications=tagged("instance", key))
    ec2.create_volume(AvailabilityZone="us-east-1a", Size=5, TagSpecifications=tagged("volume", "CSIVolumeName"))
    ec2.create_security_group(GroupName=f"k8s-{suffix}", Description="Ingress", VpcId=subnet["VpcId"], TagSpecifications=tagged("security-group", "elbv2.k8s.aws/cluster"))
    balancers.create_target_group(Name=f"k8s-{suffix}", Protocol="HTTP", Port=80, VpcId=subnet["VpcId"], Tags=[{"Key": "elbv2.k8s.aws/cluster", "Value": "shop"}])
    role = iam.create_role(RoleName=f"AWSReservedSSO_Read_{suffix}", Path=single_sign_on, AssumeRolePolicyDocument="{}")["Role"]
    iam.attach_role_policy(RoleName=role["RoleName"], PolicyArn="arn:aws:iam::aws:policy/ReadOnlyAccess")


def delete_owned_objects():
    for key in ["karpenter.sh/nodepool", "eks:nodegroup-name", "aws:autoscaling:groupName"]:
        for reservation in ec2.describe_instances(Filters=with_tag(key))["Reservations"]:
            for server in reservation["Instances"]:
                ec2.terminate_instances(InstanceIds=[server["InstanceId"]])
                yield f"replace {server['InstanceId']}"
    for volume in ec2.describe_volumes(Filters=with_tag("CSIVolumeName"))["Volumes"]:
        ec2.delete_volume(VolumeId=volume["VolumeId"])
        yield f"replace {volume['VolumeId']}"
    for group in ec2.describe_security_groups(Filters=with_tag("elbv2.k8s.aws/cluster"))["SecurityGroups"]:
        ec2.delete_security_group(GroupId=group["GroupId"])
        yield f"replace {group['GroupId']}"
    for group in balancers.describe_target_groups()["TargetGroups"]:
        if group["TargetGroupName"].startswith("k8s-"):
            balancers.delete_target_group(TargetGroupArn=group["TargetGroupArn"])
            yield f"replace {group['TargetGroupName']}"
    for role in iam.list_roles(PathPrefix=single_sign_on)["Roles"]:
        iam.detach_role_policy(RoleName=role["RoleName"], PolicyArn="arn:aws:iam::aws:policy/ReadOnlyAccess")
        iam.delete_role(RoleName=role["RoleName"])
        yield f"replace {role['RoleName']}"
    for rule in events.list_rules(NamePrefix="StepFunctions")["Rules"]:
        events.delete_rule(Name=rule["Name"])
        yield f"delete {rule['Name']}"


def start():
    """Add what the templates lack: something of each kind to scale, deploy and upgrade, and the objects of controllers."""
    targets = balancers.create_target_group(Name="shop", Protocol="HTTP", Port=80, VpcId=subnet["VpcId"])["TargetGroups"][0]
    ec2.create_launch_template(LaunchTemplateName="shop", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.small"})
    scaling.create_auto_scaling_group(
        AutoScalingGroupName="shop", LaunchTemplate={"LaunchTemplateName": "shop", "Version": "1"}, MinSize=1, MaxSize=9,
        DesiredCapacity=2, VPCZoneIdentifier=subnet["SubnetId"], TargetGroupARNs=[targets["TargetGroupArn"]],
    )
    ecs.create_cluster(clusterName="shop")
    # The AWS provider crashes on moto's answer for a service without a network.
    network = {"awsvpcConfiguration": {"subnets": [subnet["SubnetId"]], "securityGroups": [], "assignPublicIp": "DISABLED"}}
    ecs.create_service(cluster="shop", serviceName="shop", taskDefinition=register_task(1), desiredCount=2, networkConfiguration=network)
    # moto cannot search by tag while a cluster has no tags.
    for cluster in ecs.list_clusters()["clusterArns"]:
        ecs.tag_resource(resourceArn=cluster, tags=[{"key": "team", "value": "shop"}])
    rds.create_db_instance(
        DBInstanceIdentifier="shop", Engine="postgres", EngineVersion="16.3", DBInstanceClass="db.t3.micro", AutoMinorVersionUpgrade=True,
        AllocatedStorage=20, MaxAllocatedStorage=100, MasterUsername="shop", MasterUserPassword="made-up-4711",
    )
    events.put_rule(Name="StepFunctionsGetEventsForECSTaskRule", EventPattern='{"source":["aws.ecs"]}')
    create_owned_objects()
    return ["start a scaling group", "start a service", "start a database"]


def operate():
    yield from delete_owned_objects()
    create_owned_objects()
    for group in scaling.describe_auto_scaling_groups()["AutoScalingGroups"]:
        if group["DesiredCapacity"] < group["MaxSize"]:
            scaling.set_desired_capacity(AutoScalingGroupName=group["AutoScalingGroupName"], DesiredCapacity=group["DesiredCapacity"] + 1)
            yield f"scale {group['AutoScalingGroupName']}"
    for name in tables.list_tables()["TableNames"]:
        table = tables.describe_table(TableName=name)["Table"]
        if table["ProvisionedThroughput"]["ReadCapacityUnits"]:
            capacity = {"ProvisionedThroughput": {"ReadCapacityUnits": 40, "WriteCapacityUnits": 30}}
            tables.update_table(TableName=name, **capacity)
            yield f"scale {name}"
            for index in table.get("GlobalSecondaryIndexes", []):
                tables.update_table(TableName=name, GlobalSecondaryIndexUpdates=[{"Update": {"IndexName": index["IndexName"], **capacity}}])
                yield f"scale {index['IndexName']}"
    ecs.update_service(cluster="shop", service="shop", desiredCount=6, taskDefinition=register_task(2))
    rds.modify_db_instance(DBInstanceIdentifier="shop", EngineVersion="16.8", AllocatedStorage=30, ApplyImmediately=True)
    yield from ["scale the service", "deploy the service", "upgrade the database", "grow the database"]


print(json.dumps(list({"start": start, "operate": operate}[sys.argv[1]]())))
