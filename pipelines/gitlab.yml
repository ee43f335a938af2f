# Plans each merge request, applies the default branch, has open merge requests planned again, and looks for drift in scheduled pipelines.
# It needs the variables LANDFORM_FORGE_TOKEN and LANDFORM_REVIEW_KEY. See docs/guides/gitlab-and-gitea.md.
# With exec, landform itself gets the signal when a job is cancelled, and saves its state and releases its locks.
# The Docker executor signals the providers first, so the next run may report that an interrupted create may already exist.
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
    drift-arguments:
      description: More arguments for the drift check, such as -pull-request.
      default: ""
    production:
      description: The roots of production, as a value of -root. They get a manual job in the environment "production", after the others in "staging". By default one job applies all roots.
      default: ""
    approve:
      description: The code of a plan that an earlier apply has refused. Pass on an input of your own pipeline.
      default: ""
      regex: ^[0-9A-Fa-f, ]*$
    audience:
      description: The audience of the OpenID Connect token, which each job finds in LANDFORM_ID_TOKEN.
      default: $CI_SERVER_URL
    module-cache:
      description: Keep downloaded modules in GitLab's cache. Whoever can read that cache can read those modules.
      type: boolean
      default: false
    name:
      description: The prefix of the jobs' names. Give each inclusion its own.
      default: landform
    plan-stage:
      default: test
    apply-stage:
      default: deploy
---
# An input cannot remove a keyword, so "module-cache" chooses between these two.
".$[[ inputs.name ]]-module-cache-false":
  variables:
    TF_IN_AUTOMATION: "1"

".$[[ inputs.name ]]-module-cache-true":
  extends: ".$[[ inputs.name ]]-module-cache-false"
  # GitLab caches only paths in the checkout. Git usually ignores .terraform, and landform looks for no roots there.
  variables:
    LANDFORM_MODULE_CACHE_DIR: $CI_PROJECT_DIR/.terraform/module-cache
  cache:
    key: $[[ inputs.name ]]-modules
    paths: [.terraform/module-cache]
    when: always

".$[[ inputs.name ]]":
  extends: ".$[[ inputs.name ]]-module-cache-$[[ inputs.module-cache ]]"
  image:
    name: $[[ inputs.image ]]
    entrypoint: [""]
  id_tokens:
    LANDFORM_ID_TOKEN:
      aud: $[[ inputs.audience ]]
  variables:
    LANDFORM_DIRECTORY: $[[ inputs.directory ]]
    LANDFORM_PRODUCTION: "$[[ inputs.production ]]"

"$[[ inputs.name ]]-plan":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.plan-stage ]]
  # The code of a fork never runs with this project's variables.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID
  script:
    # A merge train needs a job, but its plan would replace the one that was reviewed.
    - if [ "$CI_MERGE_REQUEST_EVENT_TYPE" = merge_train ]; then exit 0; fi
    - exec landform "-chdir=$LANDFORM_DIRECTORY" ci plan "-html=$CI_PROJECT_DIR/plan.html" $[[ inputs.arguments ]]
  artifacts:
    paths: [plan.html]
    when: always

".$[[ inputs.name ]]-applies":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.apply-stage ]]
  resource_group: $[[ inputs.name ]]-apply
  interruptible: false
  variables:
    LANDFORM_APPROVE_INPUT: "$[[ inputs.approve ]]"
  script:
    - exec landform "-chdir=$LANDFORM_DIRECTORY" ci apply ${LANDFORM_ROOT:+"-root=$LANDFORM_ROOT"} ${LANDFORM_APPROVE:+"-approve=$LANDFORM_APPROVE"} ${LANDFORM_APPROVE_INPUT:+"-approve=$LANDFORM_APPROVE_INPUT"} $[[ inputs.arguments ]]

"$[[ inputs.name ]]-apply":
  extends: ".$[[ inputs.name ]]-applies"
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/ && $LANDFORM_PRODUCTION == ""

"$[[ inputs.name ]]-staging":
  extends: ".$[[ inputs.name ]]-applies"
  environment: staging
  variables:
    LANDFORM_ROOT: "!$[[ inputs.production ]]"
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/ && $LANDFORM_PRODUCTION != ""

"$[[ inputs.name ]]-production":
  extends: ".$[[ inputs.name ]]-applies"
  environment: production
  needs: ["$[[ inputs.name ]]-staging"]
  variables:
    LANDFORM_ROOT: "$[[ inputs.production ]]"
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/ && $LANDFORM_PRODUCTION != ""
      when: manual

# The roles that write trust the default branch, so no code of a merge request may run in its pipeline.
".$[[ inputs.name ]]-replans":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.apply-stage ]]
  script:
    - exec landform "-chdir=$LANDFORM_DIRECTORY" ci replan -pipelines $[[ inputs.arguments ]]

"$[[ inputs.name ]]-replan":
  extends: ".$[[ inputs.name ]]-replans"
  needs:
    - { job: "$[[ inputs.name ]]-apply", optional: true }
    - { job: "$[[ inputs.name ]]-staging", optional: true }
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/
      when: always

"$[[ inputs.name ]]-replan-production":
  extends: ".$[[ inputs.name ]]-replans"
  needs: ["$[[ inputs.name ]]-production"]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/ && $LANDFORM_PRODUCTION != ""
      when: always

"$[[ inputs.name ]]-drift":
  extends: ".$[[ inputs.name ]]"
  stage: $[[ inputs.plan-stage ]]
  # During an apply, a plan would report the rest of that apply as drift.
  resource_group: $[[ inputs.name ]]-apply
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "schedule"
  script:
    - exec landform "-chdir=$LANDFORM_DIRECTORY" ci drift $[[ inputs.drift-arguments ]] $[[ inputs.arguments ]]
