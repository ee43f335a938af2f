root "." {
  for_each  = ["dev", "prod"]
  on_demand = { "pr-*" = "dev" }
  workspace = each.key
  compare_stages_with = ["dev", "prod"]
}
