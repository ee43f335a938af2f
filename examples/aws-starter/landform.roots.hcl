root "." {
  for_each  = ["dev", "prod"]
  workspace = "notes-${each.key}" # Each name in AWS starts with this.
  var_files = ["${each.key}.tfvars"]
}
