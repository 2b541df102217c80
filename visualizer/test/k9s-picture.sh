#!/usr/bin/env bash
# Writes docs/k9s.svg, which shows k9s during a drill. Needs skew, kubectl, k9s, tmux and python3 on PATH.
set -euo pipefail
docs=$(cd "$(dirname "$0")/../../docs" && pwd)
scratch=$(mktemp -d)
cd "$scratch"
term() { tmux -u -S "$scratch/tmux" -f /dev/null "$@"; }
trap 'term kill-server || true; kill "$drill" || true; wait; rm -rf "$scratch"' EXIT

eventually() {
  for _ in {1..180}; do
    "$@" && return
    sleep 1
  done
  echo "k9s-picture.sh: still failing after three minutes: $*" >&2
  return 1
}
shows() { term capture-pane -p | grep -E "$1" >/dev/null; }

skew connect pages-unavailable --seed 1 --progress progress.jsonl --dir drill --format json >events.jsonl </dev/null &
drill=$!
eventually grep -qs '"connected"' events.jsonl

export KUBECONFIG=$scratch/drill/kubeconfig KUBERNETES_MASTER=http://127.0.0.1:0 KUBERNETES_SERVICE_HOST=
export K9S_CONFIG_DIR=$scratch/k9s K9S_LOGS_DIR=$scratch/k9s LANG=C.UTF-8
mkdir k9s
echo 'k9s: { skipLatestRevCheck: true }' >k9s/config.yaml
kubectl create --raw /skew/shell -f - <<<'{"line": "wait"}' >/dev/null
eventually grep -q '"notice"' events.jsonl

term new-session -d -x 150 -y 30 'k9s --splashless'
eventually shows 'stock-.*CreateContainerConfigError'
eventually shows 'web-.* 1/1 +Running +0 +[0-9]+ '
term capture-pane -e -p | python3 "$docs/terminal-svg.py" >k9s.svg
mv k9s.svg "$docs/k9s.svg"
