lint "all" {
  enabled = false
}
lint "terraform_unused_declarations" {}
