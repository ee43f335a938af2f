module "m" { source = "git::https://git.example.test/text.git?ref=v1" }
output "text" { value = module.m.text }
