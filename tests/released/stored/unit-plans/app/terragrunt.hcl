dependency "network" {
  config_path = "../network"
}
inputs = { network = dependency.network.outputs.id }
