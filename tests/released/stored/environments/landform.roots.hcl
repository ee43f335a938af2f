root "app" {
  for_each  = ["dev", "prod"]
  workspace = each.key
  variables = { stage = each.key }
}
