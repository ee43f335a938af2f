variable "Allowed_Name" {}
variable "not-allowed" {}
output "stage" {
  value = "${terraform.workspace}"
}
