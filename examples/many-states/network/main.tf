terraform {
  required_version = ">= 1.6"
}

variable "cidr" {
  type    = string
  default = "10.0.0.0/16"
}

resource "terraform_data" "vpc" {
  triggers_replace = var.cidr
}

output "vpc_id" {
  value = terraform_data.vpc.id
}

output "subnets" {
  value = { a = cidrsubnet(var.cidr, 8, 0), b = cidrsubnet(var.cidr, 8, 1) }
}
