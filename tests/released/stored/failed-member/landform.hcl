lifecycle "terraform_data.node" {
  rollout = 1
  takes   = "5m"
}
