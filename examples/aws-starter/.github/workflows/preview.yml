# A preview for each pull request. Replace the ARN of the role, and "notes" if you have renamed the workspaces.
on:
  pull_request: { types: [opened, synchronize, reopened, closed] }
  schedule: [{ cron: "43 4 * * *" }]
permissions: { contents: read, id-token: write, pull-requests: read }
concurrency: preview-${{ github.event.number || 'sweep' }}
jobs:
  preview:
    if: github.event_name == 'schedule' || github.event.pull_request.head.repo.full_name == github.repository
    environment: preview
    runs-on: ubuntu-latest
    env:
      STAGE: pr-${{ github.event.number }}
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false, ref: "${{ github.event.pull_request.head.sha }}" }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci && echo "$PWD/node_modules/.bin" >> "$GITHUB_PATH"
      - uses: aws-actions/configure-aws-credentials@v5
        with: { aws-region: eu-west-1, role-to-assume: "arn:aws:iam::111111111111:role/preview" }
      - name: Deploy
        if: github.event.pull_request.state == 'open'
        env:
          MAIL_KEY: ${{ secrets.MAIL_KEY }}
        run: |
          landform init -all -root="@$STAGE"
          aws ssm put-parameter --name "/notes-$STAGE/mail-key" --type SecureString --overwrite \
            --value="${MAIL_KEY:?Add this secret to the environment preview}"
          exec landform apply -all -root="@$STAGE" -auto-approve
      - name: Remove
        if: github.event.pull_request.state == 'closed'
        run: |
          aws ssm delete-parameters --names "/notes-$STAGE/mail-key"
          landform init -all -root="@$STAGE"
          exec landform destroy -all -root="@$STAGE" -auto-approve
      - name: Sweep
        if: github.event_name == 'schedule'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          remove_if_closed() {
            state=$(gh pr view "$1" --json state --jq .state) || return
            [ "$state" != OPEN ] || return 0
            aws ssm delete-parameters --names "/notes-pr-$1/mail-key" &&
              landform init -all -root="@pr-$1" &&
              landform destroy -all -root="@pr-$1" -auto-approve
          }
          stages=$(landform workspace list -all -root='@pr-*')
          for number in $(echo "$stages" | cut -f1 | sed -En 's/.*@pr-([0-9]+)$/\1/p' | sort -u); do
            remove_if_closed "$number" || failed=1
          done
          exit "${failed:-0}"
