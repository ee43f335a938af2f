# The first step of action.yml. It uses the landform on the PATH, or else the release's executable or package, or else builds one.
set -euo pipefail

if command -v landform >/dev/null; then exit 0; fi

version=$(sed -n 's/^  "version": "\(.*\)",$/\1/p' "$GITHUB_ACTION_PATH/package.json")
ref=${ACTION_REF:-${GITHUB_ACTION_REF:-}}
repository=${INPUT_REPOSITORY_URL:-${GITHUB_SERVER_URL:-}/${ACTION_REPOSITORY:-${GITHUB_ACTION_REPOSITORY:-}}}

# A workflow names a release by its tag, or by the commit of that tag. Any other commit has other code than the release.
is_release() {
  [ "$ref" = "v$version" ] && return
  [[ $ref =~ ^[0-9a-f]{40}$ ]] &&
    [[ $(GIT_TERMINAL_PROMPT=0 git ls-remote "$repository" "refs/tags/v$version" "refs/tags/v$version^{}") == *"$ref"* ]]
}

platform() {
  case $(uname -s) in Linux) printf linux ;; Darwin) printf darwin ;; *) printf windows ;; esac
  case $(uname -m) in x86_64) echo _amd64 ;; aarch64) echo _arm64 ;; *) echo "_$(uname -m)" ;; esac
}

download() {
  curl --fail --silent --show-error --location --retry 3 --max-time 300 --output "$1" \
    "$repository/releases/download/v$version/$1"
}

sum_of() {
  if command -v sha256sum >/dev/null; then sha256sum "$1"; else shasum -a 256 "$1"; fi | cut -d ' ' -f 1
}

# Fails if the release lacks the file, and ends the script if the file has been altered.
download_checked() {
  download "$1" || return
  grep -qxF -e "$(sum_of "$1")  $1" "$sums" && return
  echo "::error::$1 does not have the checksum that $sums lists, so it is not used. Run the job again, or check the release."
  exit 1
}

archive=landform_${version}_$(platform).zip
package=landform-$version.tgz
sums=landform_${version}_SHA256SUMS
directory=$(mktemp -d "$RUNNER_TEMP/landform.XXXXXX")
cd "$directory"
if is_release && download "$sums"; then
  if download_checked "$archive" && unzip -q "$archive" && ./landform version; then
    echo "$directory" >>"$GITHUB_PATH"
    exit 0
  fi
  # Intel Macs have no executable, and it does not start without glibc and libatomic. The package needs only Node.
  if download_checked "$package" && tar -xzf "$package" && package/bin/landform version; then
    echo "$directory/package/bin" >>"$GITHUB_PATH"
    exit 0
  fi
fi

if ! command -v npm >/dev/null; then
  echo "::error::No release of landform could be installed, and npm is missing to build one. Name a release's tag in \"uses\", or set up Node first."
  exit 1
fi
if ! problem=$(node "$GITHUB_ACTION_PATH/bin/check-node.js" 2>&1); then
  echo "::error::$problem No release could be installed, so name a release's tag in \"uses\", or set up a newer Node first."
  exit 1
fi
echo "::notice::No release of landform could be installed, so it is built, which takes minutes. Name a release's tag in \"uses\", or put landform into the runner's image."
cd "$GITHUB_ACTION_PATH"
npm ci --ignore-scripts --include=dev --no-audit --no-fund
npm run build
echo "$GITHUB_ACTION_PATH/bin" >>"$GITHUB_PATH"
