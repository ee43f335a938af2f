// Every fix here must leave the plan as it is.
terraform {
  required_version = ">= 1.4"
}

/*
 * Values to index.
 */
locals {
  rows  = [{ ids = ["a", "b"], inner = [{ id = 1 }] }, { ids = ["c", "d"], inner = [{ id = 2 }] }]
  sizes = { small = 1, large = 2 }
  flag  = true
  # Nothing reads these two.
  first_unused  = local.second_unused
  second_unused = 2 # Not even this one.
}

resource "terraform_data" "a" {
  count = "${local.sizes.large}"
  input = { "${local.flag}" = "${count.index}", id = lookup({ a = 1, b = timestamp() }, "a") }
}

output "values" {
  value = [
    local.rows.0.ids.1,
    local.rows.*.ids,
    local.rows.*.ids[0],
    local.rows.*.ids.0,
    local.rows.*.ids[local.sizes.small],
    local.rows[*].inner.*.id,
    local.rows[*].ids.1,
    [[1, 2], [3, 4]].1[0],
    "${local.rows.*.ids}"[0],
    "${local.rows[*].ids}"[0],
    "${1 + 2}" * 3,
    -"${1 - 2}",
    "${"${1 + 2}"}" * 3,
    "${local.flag ? false : true}" ? 1 : 2,
    "a${"${local.flag}"}",
    lookup(local.flag ? local.sizes : {}, "small"),
    lookup(lookup({ a = local.sizes }, "a"), "${"large"}"),
    terraform_data.a.*.input,
    terraform_data.a.*.input[1],
    terraform_data.a.*.input[0].id,
    terraform_data.a.*.input[0]["id"],
    terraform_data.a.*.input[local.sizes.small],
    try(terraform_data.a.*.input[2], "none"),
    local.sizes.*.small[0],
    lookup(terraform_data.a[0], "input"),
    lookup(terraform_data.a.1, "input"),
  ]
}

output "lines" {
  value = "${
    local.flag
    ? 1
    : 2
  }"
}
