root "." {
  for_each  = ["dev", "prod"]
  workspace = each.key
  separate_files = true
}
