variable "stage" { default = "dev" }
variable "with_cache" { default = true }
terraform {
  backend "local" { path = "${var.stage}.tfstate" }
}
resource "terraform_data" "cache" {
  lifecycle { enabled = var.with_cache }
}
resource "terraform_data" "db" {
  lifecycle { prevent_destroy = var.stage == "dev" }
}
