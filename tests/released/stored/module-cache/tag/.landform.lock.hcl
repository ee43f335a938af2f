# This file is maintained by "landform modules lock" and "landform init". Commit it.

format_version = 1

module "m" {
  source = "git::https://git.example.test/text.git?ref=v1"
  commit = "07129fde7662d836ee41389344ba6bff301df3c5"
  hash   = "m1:ORJKP1M+vHRPkNy6+EOlzgS9oBl4GwftlqCKBhoQZ2s="
}
