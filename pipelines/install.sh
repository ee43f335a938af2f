# The first step of action.yml. Unless landform is on the PATH, build it from the commit that the workflow names.
set -euo pipefail

if command -v landform >/dev/null; then exit 0; fi
if ! command -v npm >/dev/null; then
  echo "::error::Neither landform nor npm is on the PATH. Put landform into the runner's image, or set up Node first."
  exit 1
fi

cd "$GITHUB_ACTION_PATH"
npm ci --ignore-scripts --include=dev --no-audit --no-fund
npm run build
echo "$GITHUB_ACTION_PATH/bin" >>"$GITHUB_PATH"
