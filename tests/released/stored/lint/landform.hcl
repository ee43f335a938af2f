lint "all" {
  enabled = false
}
lint "terraform_deprecated_interpolation" {}
lint "terraform_naming_convention" {
  format = "mixed_snake_case"
}
