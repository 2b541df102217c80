#!/bin/bash
# Records incident.json.gz: three etcd members and a Prometheus on loopback, with put traffic.
# The leader is killed and restarted; later, another member is stopped with SIGSTOP and continued.
# The times of these actions go to actions.txt. KEEP=SECONDS leaves Prometheus running afterward.
set -u
work=$(mktemp -d)
names=(alpha bravo charlie)
pids=()
client() { echo "127.0.0.1:$((42379 + 10 * $1))"; }
peer() { echo "http://127.0.0.1:$((42380 + 10 * $1))"; }
note() { echo "$(date +%s.%3N) $*" >>actions.txt; }
start() {
  etcd --name "${names[$1]}" --data-dir "$work/${names[$1]}" \
    --listen-client-urls "http://$(client "$1")" --advertise-client-urls "http://$(client "$1")" \
    --listen-peer-urls "$(peer "$1")" --initial-advertise-peer-urls "$(peer "$1")" \
    --initial-cluster "alpha=$(peer 0),bravo=$(peer 1),charlie=$(peer 2)" 2>>"$work/log" &
  pids[$1]=$!
}
leader() {
  for i in 0 1 2; do
    curl -s "http://$(client $i)/metrics" | grep -q '^etcd_server_is_leader 1' && echo $i
  done
}
trap 'kill -9 "${pids[@]}" 2>/dev/null; rm -rf "$work"' EXIT

: >actions.txt
for i in 0 1 2; do start $i; done
cat >"$work/prometheus.yml" <<END
global: { scrape_interval: 5s, scrape_timeout: 3s }
scrape_configs:
  - job_name: kv-prod
    static_configs:
      - targets: ["$(client 0)", "$(client 1)", "$(client 2)"]
END
prometheus --config.file "$work/prometheus.yml" --storage.tsdb.path "$work/tsdb" \
  --web.listen-address 127.0.0.1:42090 2>>"$work/log" &
pids[3]=$!
for i in 0 1 2; do
  curl -s -m 2 --rate 4/s -d '{"key":"a2V5","value":"dmFsdWU="}' \
    "http://$(client $i)/v3/kv/put?[1-100000]" >/dev/null &
  pids[4 + i]=$!
done

sleep 80
killed=$(leader)
note "kill $(client "$killed")"; kill -9 "${pids[$killed]}"; sleep 40
note "start $(client "$killed")"; start "$killed"; sleep 60
paused=$(((killed + 1) % 3))
note "stop $(client $paused)"; kill -STOP "${pids[$paused]}"; sleep 35
note "continue $(client $paused)"; kill -CONT "${pids[$paused]}"; sleep 50

series='up|scrape_duration_seconds|process_(start_time|cpu)_.*|etcd_(server|network|disk|mvcc)_.*|grpc_server_started_total'
curl -s http://127.0.0.1:42090/api/v1/query --data-urlencode "query={__name__=~\"$series\"}[250s]" |
  gzip -9n >incident.json.gz
kill -9 "${pids[@]:0:3}" "${pids[@]:4}"
pids=("${pids[3]}")
sleep "${KEEP:-0}"
