terraform {
  backend "s3" {
    bucket               = "states"
    key                  = "app"
    workspace_key_prefix = "spaces"
    region               = "us-east-1"
    use_path_style       = true
    use_lockfile         = true
  }
}
