root "previews" {
  for_each  = ["dev"]
  on_demand = { "pr-*" = "dev" }
  workspace = each.key
}
