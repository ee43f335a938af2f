provider "cloud" {
  alias  = "first"
  region = "north"
}
provider "cloud" {
  alias  = "near"
  region = "north"
}
provider "cloud" {
  alias  = "far"
  region = "south"
}
