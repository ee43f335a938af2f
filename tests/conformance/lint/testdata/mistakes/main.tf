// Each of tflint's rules finds something in this module.
/* Two
   lines */
terraform {
  required_version = ">= 1.0"
  backend "remote" {}
  required_providers {
    aws    = "~> 5.0"
    random = { version = "~> 3.0" }
    tls    = { source = "hashicorp/tls" }
    time   = { source = "hashicorp/time", version = "~> 0.9" }
  }
}

provider "aws" {
  alias = "idle"
}

provider "aws" {
  alias = "west"
}

variable "untyped" {}

variable "checked_only" {
  type        = string
  description = "Only its own validation reads it."
  validation {
    condition     = var.checked_only != ""
    error_message = "Empty."
  }
}

# tflint-ignore: terraform_typed_variables, terraform_unused_declarations
variable "excused" {}

variable "Zones" { # tflint-ignore: terraform_documented_variables
  type = list(string)
}

locals {
  idle = 1
  key  = "a"
  tags = { a = 1, "a" = 2, (local.key) = 3, b = 4 }
}

data "aws_region" "idle" {}

resource "random_pet" "webServer" {
  count  = var.Zones == [] ? 0 : 1
  prefix = "${var.untyped}"
}

resource "tls_private_key" "this" {
  algorithm = lookup(local.tags, terraform.workspace)
}

resource "local_file" "this" {
  content = join(var.Zones.0, random_pet.webServer.*.id)
}

module "latest" {
  source    = "example/network/aws"
  providers = { aws = aws.west }
}

module "range" {
  source  = "example/network/aws"
  version = "~> 1.0"
}

module "unpinned" {
  source = "github.com/example/network"
}

module "branch" {
  source = "git@github.com:example/network.git//modules/a?ref=main"
}

module "release" {
  source = "git::https://example.com/network.git?ref=release"
}

module "tag" {
  source = "hg::https://example.com/network?rev=v1.2.0"
}

module "commit" {
  source = "git::ssh://git@example.com/network.git?ref=0123abcd"
}
