root "app" {
  for_each  = ["dev", "prod"]
  on_demand = { "pr-*" = "dev" }
  workspace = each.key
  var_files = ["${each.value}.tfvars"]
}
root "docs" {
  for_each  = ["prod"]
  on_demand = ["pr-*"]
  workspace = each.key
}
