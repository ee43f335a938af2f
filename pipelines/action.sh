# The second step of action.yml. Inputs arrive as variables, so the shell never evaluates them.
set -euo pipefail

fail() {
  echo "::error::$1"
  exit 1
}

command=${INPUT_COMMAND:-}
if [ -z "$command" ]; then
  case $GITHUB_EVENT_NAME in
    pull_request | merge_group) command=plan ;;
    push | workflow_dispatch) command=apply ;;
    schedule) command=drift ;;
    *) fail "The event $GITHUB_EVENT_NAME has no default command. Set the input \"command\" to plan, apply, replan or drift." ;;
  esac
fi

argv=("-chdir=${INPUT_DIRECTORY:-.}" ci "$command")
case $command in
  plan)
    # A merge queue only gets the status of the plan that was reviewed.
    if [ "$GITHUB_EVENT_NAME" != merge_group ]; then
      page=$(mktemp -d "$RUNNER_TEMP/landform.XXXXXX")/plan.html
      echo "page=$page" >>"$GITHUB_OUTPUT"
      argv+=("-html=$page")
    fi
    ;;
  apply) if [ -n "${INPUT_APPROVE:-}" ]; then argv+=("-approve=$INPUT_APPROVE"); fi ;;
  replan | drift) ;;
  *) fail 'The input "command" must be plan, apply, replan or drift.' ;;
esac
while read -r argument; do
  if [ -n "$argument" ]; then argv+=("$argument"); fi
done <<<"${INPUT_ARGUMENTS:-}"

# GITHUB_TOKEN stays as it is, because the GitHub provider reads it.
export LANDFORM_FORGE_TOKEN=${INPUT_TOKEN:-${LANDFORM_FORGE_TOKEN:-$INPUT_JOB_TOKEN}}
export LANDFORM_REVIEW_KEY=${INPUT_REVIEW_KEY:-${LANDFORM_REVIEW_KEY:-}}
export TF_IN_AUTOMATION=1
unset INPUT_TOKEN INPUT_JOB_TOKEN INPUT_REVIEW_KEY

# With exec, landform itself gets the signal when the job is cancelled, and saves its state.
exec landform "${argv[@]}"
