#!/bin/bash
# Runs as root in the virtual machine of oracle.mjs, at each boot. /srv has the guide's commands and the archives.
set -u
url=https://landform.example.com:8443

say() { echo "[${SECONDS}s] oracle: $*"; }
stop() { sync; systemctl poweroff --force --force; }
fail() { say "FAILED: $*"; sleep 3; stop; }
expect() { [ "$2" = "$3" ] && say "ok: $1" || fail "$1: got '$2', want '$3'"; }
wait_for() { for _ in $(seq 100); do "$@" && return; sleep 8; done; fail "timed out: $*"; }

follow_guide() {
  (cd "/srv/$1" && bash -e guide.sh) >"/srv/$1.log" 2>&1 </dev/null || fail "$1: $(cat "/srv/$1.log")"
  say "ok: the guide's commands to $1"
}
mounts() { cut -d ' ' -f 1,5 /proc/1/mountinfo; }
expect_mounts() { expect "the mounts are unchanged $1" "$(mounts | diff /run/mounts -)" ""; }
is_ready() {
  [ "$(systemctl show --value -p NRestarts landform-worker)" = 0 ] || fail "the worker has failed: $(mounts | xargs)"
  local invocation=$(systemctl show --value -p InvocationID landform-worker)
  journalctl -q "_SYSTEMD_INVOCATION_ID=$invocation" | grep -q 'is ready' && web -f "$url/readyz" >/dev/null 2>&1
}

web() { curl -sSg -m 120 "$@"; }
api() { web -H "Authorization: Bearer $(cat /srv/token)" -X "$1" "$url/api/v2$2" ${3:+--data-binary "$3"}; }
post() { api POST "$1" '{"data":{"attributes":'"$2${3:+,\"relationships\":$3}"'}}'; }
status_of() { api GET "/runs/$1" | jq -r .data.attributes.status; }
has_status() { [[ $(status_of "$1") =~ ^($2|errored)$ ]]; }
log_of() { web "$(api GET "/applies/apply-${1#run-}" | jq -r '.data.attributes."log-read-url"')"; }
has_logged() { log_of "$1" 2>/dev/null | grep -q "(local-exec): $2"; }

# start_run WORKSPACE AUTO_APPLY COMMAND prints the ID of a run that executes COMMAND, and then creates a second object.
start_run() {
  local workspace=$(post /organizations/acme/workspaces "{\"name\":\"$1\"}" | jq -r .data.id)
  jq -n --arg command "$3" '{resource: {terraform_data: {
    first: {provisioner: [{"local-exec": {command: $command}}]},
    second: {depends_on: ["terraform_data.first"]}}}}' >/run/main.tf.json
  tar -C /run -czf /run/upload.tgz main.tf.json
  local version=$(post "/workspaces/$workspace/configuration-versions" '{"auto-queue-runs":false}')
  web -T /run/upload.tgz "$(jq -r '.data.attributes."upload-url"' <<<"$version")" >/dev/null
  post /runs "{\"auto-apply\":$2}" "{\"workspace\":{\"data\":{\"type\":\"workspaces\",\"id\":\"$workspace\"}}}" | jq -r .data.id
}
expect_applied() {
  wait_for has_status "$2" applied
  [ "$(status_of "$2")" = applied ] && say "ok: $1" || fail "$1: $(log_of "$2")"
}

# Succeeds only in a confined run.
confined='test $(id -u) != 0 && test ! -e /etc/landform && test ! -e /srv && grep -q tap0 /proc/net/dev &&
  grep -q " /proc/sys ro," /proc/self/mountinfo && test $(df -m --output=size . | tail -n 1) = 4096'

install_release() {
  cat /srv/install/chain.pem >>/etc/ssl/certs/ca-certificates.crt
  follow_guide install
  grep '^landform_' /srv/install.log >/srv/token
  wait_for is_ready
  say "ok: the server and the worker are ready"
}

check_installation() {
  install_release
  expect_applied "a confined worker applies" "$(start_run confined true "$confined")"
  local run=$(start_run restarted true 'echo started; sleep 60; echo finished')
  wait_for has_logged "$run" started
  systemctl restart landform-server landform-worker || fail "the restart"
  wait_for is_ready
  expect_applied "a run outlasts the restart of both services" "$run"
  expect "its change was made once, and to the end" "$(log_of "$run" | grep -oP '\(local-exec\): \K(started|finished)' | xargs)" "started finished"
  expect "no service was killed, or has failed" "$(journalctl -q -u 'landform-*' | grep -E 'Killing|Failed with')" ""
  expect_mounts "after two runs and a restart"
}

check_upgrade() {
  # A root worker of 0.11.0 cannot start beside a separate /tmp.
  sed -i '/^tmp /d' /etc/fstab && systemctl daemon-reload && umount /tmp && mounts >/run/mounts || fail "unmounting /tmp"
  install -d /opt/landform_old_linux_amd64 && cp -r /srv/systemd /opt/landform_old_linux_amd64/
  install_release
  start_run waiting false "$confined" >/srv/waiting-run
  wait_for has_status "$(cat /srv/waiting-run)" planned
  say "the old release has removed these mounts: $(mounts | diff /run/mounts - | awk '/^</ { print $3 }' | xargs)"
  follow_guide upgrade
  # The upgrade page asks for this after release 0.11.0.
  systemctl reboot
  exit
}

check_upgraded_machine() {
  local run=$(cat /srv/waiting-run)
  wait_for is_ready
  expect "the worker is the new release" "$(readlink "/proc/$(systemctl show --value -p MainPID landform-worker)/exe")" /opt/landform_new_linux_amd64/landform
  api POST "/runs/$run/actions/apply" >/dev/null
  expect_applied "the run that waited is applied, and confined" "$run"
  expect "the machine has its nested mounts" "$(mounts | grep -cE ' (/dev/shm|/dev/pts|/sys/fs/cgroup|/srv/nested)$')" 4
  expect_mounts "after the upgrade"
}

journalctl -q --follow -o cat -u landform-server -u landform-worker &
mounts >/run/mounts
expect "the mounts are shared" "$(findmnt -no PROPAGATION /srv/nested)" shared
if [ -e /srv/waiting-run ]; then check_upgraded_machine
elif [ -e /srv/upgrade ]; then check_upgrade
else check_installation
fi
say "all checks have passed"
stop
