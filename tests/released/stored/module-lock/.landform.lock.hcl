# This file is maintained by "landform modules lock" and "landform init". Commit it.

format_version = 1

module "words" {
  source = "git::file:///modules/words?ref=v1.0.0"
  commit = "f6c11de33e90424200417d97df2f49473ac2236e"
  hash   = "m1:8t+OcVphTRVkO+sOFwYvslSvNTBXtuuK2u1yMLD+MHk="
}
