# shellcheck shell=bash
# The real programs and data that tests compare Skew with. .ci/install installs the programs, and
# find_programs tells the tests where they are. A test whose program is missing is skipped.

is_soak=0
if [[ " $* " == *' -Psoak '* ]]; then
  is_soak=1
fi

gopath=/usr/share/gocode
python_packages=/usr/lib/python3/dist-packages
cache=${XDG_CACHE_HOME:-$HOME/.cache}/skew
chrony=${SKEW_CHRONY:-$cache/chrony}

exists() { [[ $1 == /* && -e $1 ]] || command -v "$1" >/dev/null; }

# Each line: a package | a program or path that it provides | what is not tested without it.
debian_packages() {
  cat <<END
shellcheck|shellcheck|shell scripts are not linted
prometheus|promtool|queries and alerts are not compared with Prometheus
prometheus-alertmanager|prometheus-alertmanager|routing and paging are not tested with Alertmanager
prometheus-node-exporter|prometheus-node-exporter|host metrics are not compared with it
prometheus-mysqld-exporter|prometheus-mysqld-exporter|MySQL metrics are not compared with it
etcd-server|etcd|the simulated etcd is not compared with it
etcd-client|etcdctl|the simulated etcdctl is not compared with it
systemd|systemd-analyze|the systemd unit is not verified
python3-kubernetes|$python_packages/kubernetes|the Kubernetes API is not tested with the Python client
jq|jq|the simulated jq is not compared with it
mawk|awk|the simulated awk is not compared with it
bsdextrautils|column|the simulated column is not compared with it
END
  ((is_soak)) || return 0
  cat <<END
nginx|/usr/sbin/nginx|the web UI is not tested behind a proxy
openssl|openssl|the web UI is not tested behind a proxy, and no real Kubernetes API server starts
curl|curl|single sign-on is not tested
haproxy|haproxy|the recorded ingress metrics are not compared with it
prometheus-blackbox-exporter|prometheus-blackbox-exporter|the recorded probe metrics are not compared with it
golang-go|go|Go programs are not linted, and the conformance labs do not run
golang-etcd-server-dev|$gopath/src/go.etcd.io/etcd/clientv3|the etcd labs do not run
golang-k8s-sigs-yaml-dev|$gopath/src/sigs.k8s.io/yaml|the Kubernetes labs do not run
golang-github-go-sql-driver-mysql-dev|$gopath/src/github.com/go-sql-driver/mysql|the MySQL labs do not run
patroni|patroni|the PostgreSQL labs do not run
python3-etcd|$python_packages/etcd|the PostgreSQL labs do not run
pgbouncer|/usr/sbin/pgbouncer|the PostgreSQL labs do not run
prometheus-postgres-exporter|prometheus-postgres-exporter|the PostgreSQL labs do not run
golang-github-lib-pq-dev|$gopath/src/github.com/lib/pq|the Go application does not run
golang-github-prometheus-client-golang-dev|$gopath/src/github.com/prometheus/client_golang|the Go application does not run
gunicorn|$python_packages/gunicorn|the Python application does not run
python3-flask|$python_packages/flask|the Python application does not run
python3-sqlalchemy|$python_packages/sqlalchemy|the Python application does not run
python3-psycopg2|$python_packages/psycopg2|the Python application does not run
python3-requests|$python_packages/requests|the Python application does not run
python3-prometheus-client|$python_packages/prometheus_client|the Python application does not run
python3-celery|$python_packages/celery|the Python application does not run
python3-redis|$python_packages/redis|the Python application does not run
redis-server|redis-server|the Python application does not run
prometheus-redis-exporter|prometheus-redis-exporter|the Python application does not run
npm|npm|the Node.js application does not run
flake8|flake8|Python programs are not linted
mypy|mypy|Python programs are not linted
iptables|iptables|the conformance labs do not run
iproute2|ip|the conformance labs do not run
procps|pkill|the conformance labs do not run
faketime|faketime|the Cassandra labs do not run
tmux|tmux|k9s is not tested
END
}

# Debian lacks these programs, or has versions that are too old, so they come from conda-forge.
# Each line: an environment | one of its programs | the variable that names their directory | packages.
conda_environments() {
  if ! exists helm || ! exists kustomize; then
    echo 'helm-4|helm|SKEW_HELM|kubernetes-helm=4 kustomize=5'
  fi
  ((is_soak)) || return 0
  cat <<END
mysql-8.0|mysqld|SKEW_MYSQL_80|mysql-server=8.0 mysql-client=8.0
mysql-8.4|mysqld|SKEW_MYSQL_84|mysql-server=8.4 mysql-client=8.4
kubernetes-1.34|kube-apiserver|SKEW_KUBERNETES|kubernetes-server=1.34 kubernetes-client=1.34
clients-1.34|k9s|SKEW_CLIENTS|kubernetes-client=1.34 k9s=0.50 stern=1.34 jaeger-all-in-one=1.31
oauth2-proxy-7.15|oauth2-proxy|SKEW_OAUTH2_PROXY|oauth2-proxy=7.15
pre-commit-4|pre-commit|SKEW_PRE_COMMIT|pre-commit=4
END
}

has_postgresql() { command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb'; } >/dev/null

has_chromium() {
  [[ -x ${SKEW_BROWSER:-} ]] ||
    command -v chromium-headless-shell chromium chromium-browser google-chrome google-chrome-stable
} >/dev/null

missing=()
not_found() { # what is missing and what is therefore not tested
  missing+=("$1")
  echo "NOT FOUND: $1"
}

find_jdk_25() {
  local candidate
  for candidate in /usr/lib/jvm/* /opt/*jdk* /opt/java/* "$HOME"/.sdkman/candidates/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if [[ -z ${JAVA25_HOME:-} && -x $candidate/bin/java ]] &&
      grep -qs '^JAVA_VERSION="25[^0-9]' "$candidate/release"; then
      JAVA25_HOME=$candidate
    fi
  done
  if [[ -n ${JAVA25_HOME:-} ]]; then
    export JAVA25_HOME
    echo "found JDK 25 in $JAVA25_HOME: the determinism tests run a second time there"
  else
    not_found 'JDK 25 (set JAVA25_HOME): trace hashes are not compared between JDKs'
  fi
}

find_debian_packages() {
  local package provided untested
  while IFS='|' read -r package provided untested; do
    if exists "$provided"; then
      echo "found $package"
    else
      not_found "$package: $untested"
    fi
  done < <(debian_packages)
  has_postgresql ||
    not_found 'initdb (package postgresql): the PostgreSQL journal, the cluster and the PostgreSQL labs are not tested'
  has_chromium || not_found 'Chromium: the web UI is not tested in a browser'
}

find_conda_environments() {
  local name program variable directory
  while IFS='|' read -r name program variable _; do
    directory=${!variable:-$cache/$name/bin}
    if [[ -x $directory/$program ]]; then
      export "$variable=$directory"
      echo "found $name"
    else
      not_found "$name (set $variable, or install micromamba): Skew is not tested with it"
    fi
  done < <(conda_environments)
  PATH=$PATH${SKEW_HELM:+:$SKEW_HELM}${SKEW_PRE_COMMIT:+:$SKEW_PRE_COMMIT}
}

find_soak_programs() {
  if [[ -n ${SKEW_CLIENTS:-} && ! -x $SKEW_CLIENTS/kubernetes-mcp-server ]]; then
    not_found 'kubernetes-mcp-server (install npm): Skew is not tested with it'
  fi
  if [[ -x $chrony/usr/sbin/chronyd ]]; then
    export SKEW_CHRONY=$chrony
    echo 'found chrony'
  else
    not_found 'chrony (set SKEW_CHRONY): Skew is not tested with it'
  fi
}

find_data() { # the variable that names a directory, its default, and what is not tested without it
  local directory=${!1:-$2}
  if [[ -d $directory ]]; then
    export "$1=$(cd "$directory" && pwd)"
    echo "found ${!1}"
  else
    not_found "$directory (set $1): $3"
  fi
}

find_programs() {
  find_debian_packages
  find_conda_environments
  if ((is_soak)); then
    find_soak_programs
  fi
  find_data SKEW_PROMQL_SCRIPTS ../shared/reference/promql 'PromQL conformance is not tested'
  find_data SKEW_JEPSEN_HISTORIES ../shared/reference/jepsen \
    'the checker is not tested on histories of a real etcd'
}
