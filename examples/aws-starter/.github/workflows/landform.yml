# Replace OWNER/landform and the ARNs of the roles with your own.
on:
  pull_request: { types: [opened, synchronize, reopened, edited] }
  merge_group:
  push: { branches: [main] }
  schedule: [{ cron: "17 5 * * *" }]
  workflow_dispatch:
    inputs:
      approve: { description: The code of a refused plan }
permissions: { contents: read, id-token: write, pull-requests: write, statuses: write, issues: write }
concurrency: landform-${{ github.event.pull_request.number || github.event.merge_group.head_sha || github.event.schedule || 'apply' }}
jobs:
  check:
    runs-on: ubuntu-latest
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - run: npx --no -- landform init -backend=false
      - run: npm run check
      - run: npm test
  plan:
    if: github.event.pull_request.state == 'open' || github.event_name == 'merge_group' || github.event_name == 'schedule'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@v5
        if: github.event_name != 'merge_group'
        with: { aws-region: eu-west-1, role-to-assume: "arn:aws:iam::111111111111:role/plan" }
      - uses: OWNER/landform@v0.13.0
        with:
          review-key: ${{ secrets.LANDFORM_REVIEW_KEY }}
  dev:
    needs: check
    if: github.event_name == 'push' || github.event_name == 'workflow_dispatch'
    environment: dev
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@v5
        with: { aws-region: eu-west-1, role-to-assume: "arn:aws:iam::111111111111:role/dev" }
      - uses: OWNER/landform@v0.13.0
        with:
          arguments: -root=@dev
          approve: ${{ inputs.approve }}
          review-key: ${{ secrets.LANDFORM_REVIEW_KEY }}
  prod:
    needs: dev
    environment: prod
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@v5
        with: { aws-region: eu-west-1, role-to-assume: "arn:aws:iam::111111111111:role/prod" }
      - uses: OWNER/landform@v0.13.0
        with:
          arguments: -root=@prod
          approve: ${{ inputs.approve }}
          review-key: ${{ secrets.LANDFORM_REVIEW_KEY }}
  replan:
    needs: [dev, prod]
    if: ${{ !cancelled() && needs.dev.result != 'skipped' }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@v5
        with: { aws-region: eu-west-1, role-to-assume: "arn:aws:iam::111111111111:role/plan" }
      - uses: OWNER/landform@v0.13.0
        with:
          command: replan
          review-key: ${{ secrets.LANDFORM_REVIEW_KEY }}
