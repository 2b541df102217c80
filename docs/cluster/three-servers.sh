#!/usr/bin/env bash
# Starts PostgreSQL and a three-server Skew cluster on this machine. Ctrl-C stops them and deletes
# their data. Requires skew on PATH and the PostgreSQL server binaries (Debian package postgresql).
#
#   PORT   HTTP port of the first server (default: 8321); the others use the next two ports
set -euo pipefail
port=${PORT:-8321}
database=$((port + 10))

PATH=$PATH:$(printf '%s:' /usr/lib/postgresql/*/bin)
command -v initdb >/dev/null || { echo 'initdb not found; install PostgreSQL' >&2; exit 2; }
skew serve --version >/dev/null # builds a checkout before the servers start
export SKEW_CACHE=${SKEW_CACHE:-off} # a demonstration leaves no startup cache behind

folder=$(mktemp -d)
servers=()
postgres() {
  # PostgreSQL does not run as root; Debian's package creates a postgres user.
  if [[ $(id -u) == 0 ]]; then runuser -u postgres -- "$(command -v "$1")" "${@:2}"; else "$@"; fi
}
stop() {
  trap - EXIT
  kill "${servers[@]}" 2>/dev/null || true
  wait
  postgres pg_ctl stop --silent --mode=fast --pgdata="$folder/data" || true
  rm -rf "$folder"
}
trap stop EXIT
trap exit INT TERM

export SKEW_JOURNAL=postgresql SKEW_JOURNAL_USER=skew
export SKEW_JOURNAL_URL=jdbc:postgresql://127.0.0.1:$database/postgres
SKEW_JOURNAL_PASSWORD=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
export SKEW_JOURNAL_PASSWORD

cd "$folder"
echo "$SKEW_JOURNAL_PASSWORD" >password
[[ $(id -u) != 0 ]] || chown -R postgres "$folder"
postgres initdb --auth=scram-sha-256 --username=skew --pwfile=password --pgdata=data >initdb.log
postgres pg_ctl start --silent --pgdata=data --log=postgresql.log \
  --options="-p $database -c listen_addresses=127.0.0.1 -c unix_socket_directories="

for i in 0 1 2; do
  SKEW_CLUSTER_PORT=$((port + 20 + i)) skew serve --cluster --port $((port + i)) \
    2>"$folder/server-$i.log" &
  servers+=($!)
  echo "Server $i has PID $! and logs to $folder/server-$i.log"
done
wait
