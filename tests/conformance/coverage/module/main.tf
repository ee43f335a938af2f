variable "stage" {
  default = "dev"
  validation {
    condition     = contains(["dev", "prod"], var.stage)
    error_message = "Unknown stage."
  }
  validation {
    condition     = var.stage != ""
    error_message = "Empty stage."
  }
}

variable "ports" {
  type    = list(number)
  default = []
}

locals {
  constant  = [for zone in ["a", "b"] : upper(zone)]
  size      = var.stage == "prod" ? (length(var.ports) > 1 ? 8 : 4) : 1
  untaken   = var.stage == "qa" ? [for zone in local.constant : lower(zone)] : []
  filtered  = { for port in var.ports : port => "tcp" if port > 1024 }
  shortened = var.stage != "qa" || (var.stage == "dev" ? true : false)
  caught    = try(var.stage == "dev" ? var.ports[0] : 0, 80)
  greeting  = "é %{if var.stage == "dev"}try%{else}use%{endif}%{for port in var.ports} ${port}%{endfor}"
}

resource "terraform_data" "server" {
  input = local.size
  lifecycle {
    precondition {
      condition     = !contains(var.ports, 22)
      error_message = "SSH is open."
    }
    postcondition {
      condition     = self.input > 0
      error_message = "No size."
    }
  }
}

resource "terraform_data" "replica" {
  count = var.stage == "qa" ? 1 : 0
  input = length(local.constant) > 1 ? "spread" : "single"
}

resource "terraform_data" "marker" {}

module "disk" {
  source   = "./disk"
  for_each = toset(var.stage == "prod" ? ["data", "logs"] : [])
  name     = each.key
}

module "spare" {
  source = "./disk"
  count  = 0
  name   = "spare"
}

check "ports" {
  assert {
    condition     = !contains(var.ports, 23)
    error_message = "Telnet is open."
  }
}

output "known_after_apply" {
  value = terraform_data.server.id == "" ? "none" : "some"
}

output "never_known" {
  value = [for disk in module.disk : disk.id == "" ? "none" : "some"]
}
