# tflint-ignore-file: all

variable "quiet" {}
