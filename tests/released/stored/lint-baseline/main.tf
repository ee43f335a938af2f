variable "accepted" {}
