resource "terraform_data" "setup" { triggers_replace = "${path.module}/setup.sh" }
