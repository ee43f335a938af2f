module "m" { source = "git::https://git.example.test/text.git?ref=07129fde7662d836ee41389344ba6bff301df3c5" }
output "text" { value = module.m.text }
