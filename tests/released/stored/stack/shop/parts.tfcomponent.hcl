removed {
  from = component.store
  source = "./part"
  providers = { terraform = provider.terraform.main }
  lifecycle { destroy = true }
}
removed {
  from = component.reader
  source = "./part"
  providers = { terraform = provider.terraform.main }
  lifecycle { destroy = true }
}
removed {
  from = component.archive
  source = "./part"
  providers = { terraform = provider.terraform.main }
  lifecycle { destroy = false }
}
component "site" {
  source = "./part"
  providers = { terraform = provider.terraform.main }
  inputs = { name = "${var.name}-site", after = null }
}
component "cache" {
  source = "./part"
  providers = { terraform = provider.terraform.main }
  inputs = { name = "${var.name}-cache", after = null }
}
