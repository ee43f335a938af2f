variable "image" {}
resource "terraform_data" "node" {
  count            = 3
  triggers_replace = var.image
  provisioner "local-exec" {
    when    = destroy
    command = "[ ${count.index} != 1 ] || [ ! -f stuck ] || exit 1; echo down${count.index} >>events"
  }
}
