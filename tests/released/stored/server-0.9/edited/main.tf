variable "size" { default = "default" }
variable "region" { default = "default" }
variable "zone" { default = "default" }
resource "terraform_data" "app" { triggers_replace = timestamp() }
output "seen" { value = "edited ${var.size}" }
output "planned_at" { value = plantimestamp() }
