# Plans each merge request, applies the default branch, and looks for drift in scheduled pipelines.
# It needs the variable LANDFORM_FORGE_TOKEN. See docs/pull-requests.md.
spec:
  inputs:
    image:
      description: An image with landform and git.
    directory:
      description: The directory that holds the roots.
      default: .
    arguments:
      description: More arguments for each command, as shell words.
      default: ""
    name:
      description: The prefix of the jobs' names. Give each inclusion its own.
      default: landform
    plan-stage:
      default: test
    apply-stage:
      default: deploy
---
".$[[ inputs.name ]]":
  image:
    name: $[[ inputs.image ]]
    entrypoint: [""]
  variables:
    TF_IN_AUTOMATION: "1"
    LANDFORM_DIRECTORY: $[[ inputs.directory ]]

"$[[ inputs.name ]]-plan":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.plan-stage ]]
  # The code of a fork never runs with this project's variables.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID
  script:
    # A merge train needs a job, but its plan would replace the one that was reviewed.
    - if [ "$CI_MERGE_REQUEST_EVENT_TYPE" = merge_train ]; then exit 0; fi
    - landform "-chdir=$LANDFORM_DIRECTORY" ci plan "-html=$CI_PROJECT_DIR/plan.html" $[[ inputs.arguments ]]
  artifacts:
    paths: [plan.html]
    when: always

"$[[ inputs.name ]]-apply":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.apply-stage ]]
  resource_group: $[[ inputs.name ]]-apply
  interruptible: false
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/
  script:
    - landform "-chdir=$LANDFORM_DIRECTORY" ci apply ${LANDFORM_APPROVE:+"-approve=$LANDFORM_APPROVE"} $[[ inputs.arguments ]]

"$[[ inputs.name ]]-drift":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.plan-stage ]]
  # During an apply, a plan would report the rest of that apply as drift.
  resource_group: $[[ inputs.name ]]-apply
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "schedule"
  script:
    - landform "-chdir=$LANDFORM_DIRECTORY" ci drift $[[ inputs.arguments ]]
