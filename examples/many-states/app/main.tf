terraform {
  required_version = ">= 1.6"
}

data "terraform_remote_state" "network" {
  backend = "local"
  config  = { path = "../network/terraform.tfstate" }
}

data "terraform_remote_state" "data" {
  backend = "local"
  config  = { path = "../data/terraform.tfstate" }
}

resource "terraform_data" "server" {
  for_each = data.terraform_remote_state.network.outputs.subnets

  input = {
    subnet   = each.value
    database = data.terraform_remote_state.data.outputs.host
  }
}

output "servers" {
  value = { for zone, server in terraform_data.server : zone => server.output }
}
