name: landform
description: Plan each pull request, apply what was reviewed after the merge, and report drift.

inputs:
  command:
    description: plan, apply, replan or drift. By default a pull request or a merge queue gets its plan, a push or a manual run applies, and a schedule looks for drift.
  directory:
    description: The directory that holds the roots.
    default: .
  arguments:
    description: More arguments for the command, one on each line.
  approve:
    description: The code of a plan that an earlier apply has refused.
  review-key:
    description: A random secret of at least 32 characters, which signs the record of what was reviewed.
  token:
    description: The token for comments, statuses and issues. By default LANDFORM_FORGE_TOKEN, or else the job's own.
  repository-url:
    description: The address of the repository that has landform's releases. By default this action's, on the forge of the job.

outputs:
  page:
    description: The path of the plan's HTML page. Only a plan sets it.
    value: ${{ steps.run.outputs.page }}

runs:
  using: composite
  steps:
    # A step of its own, so that the installation gets neither the token nor the key.
    - shell: bash
      run: bash "$GITHUB_ACTION_PATH/pipelines/install.sh"
      env:
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        INPUT_REPOSITORY_URL: ${{ inputs.repository-url }}
    - id: run
      shell: bash
      run: exec bash "$GITHUB_ACTION_PATH/pipelines/action.sh"
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_DIRECTORY: ${{ inputs.directory }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_APPROVE: ${{ inputs.approve }}
        INPUT_REVIEW_KEY: ${{ inputs.review-key }}
        INPUT_TOKEN: ${{ inputs.token }}
        INPUT_JOB_TOKEN: ${{ github.token }}
