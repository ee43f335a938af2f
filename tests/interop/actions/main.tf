terraform {
  required_providers {
    act = { source = "hashicorp/act" }
  }
}

variable "text" {
  default = "hello"
}

action "act_say" "first" {
  config {
    text   = var.text
    extra  = { a = [1, sensitive(2)] }
    secret = "hidden"
    token  = "write-only"
    part {
      name = "x"
    }
  }
}

action "act_say" "each" {
  count = 2
  config {
    text = "${count.index} ${terraform_data.r.output}"
  }
}

action "act_say" "plain" {}

resource "terraform_data" "r" {
  input = "made"
  lifecycle {
    action_trigger {
      events  = [before_create]
      actions = [action.act_say.first]
    }
    action_trigger {
      events  = [after_create, after_update]
      actions = [action.act_say.each[1], action.act_say.plain]
    }
  }
}
