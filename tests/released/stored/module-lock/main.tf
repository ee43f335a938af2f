module "words" {
  source = "git::file:///modules/words?ref=v1.0.0"
}
