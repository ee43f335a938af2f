run "unknown_stage" {
  command = plan
  variables {
    stage = "staging"
  }
  expect_failures = [var.stage]
}

run "prod" {
  command = plan
  variables {
    stage = "prod"
    ports = [443]
  }
}

run "ssh" {
  command = plan
  variables {
    ports = [22]
  }
  expect_failures = [terraform_data.server]
}

run "telnet" {
  command = plan
  variables {
    ports = [23]
  }
  expect_failures = [check.ports]
}

run "dev" {}
