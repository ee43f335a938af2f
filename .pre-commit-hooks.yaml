- id: landform-lint
  name: landform lint
  description: Find likely mistakes in the modules whose files changed. It runs the landform on the PATH.
  entry: landform lint
  language: system
  files: \.(tf|tofu|tfvars)(\.json)?$
  exclude: (^|/)\.terraform/
  # One process, so that a module with several changed files is checked once.
  require_serial: true
