output "text" { value = file("${path.module}/text") }
