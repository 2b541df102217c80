# shellcheck shell=bash
# Runs Maven and reports on its tests, for the scripts in this directory.
source .ci/programs.sh

heading() { printf '\n=== %s\n' "$*"; }

maven() {
  heading ./mvnw "$@"
  local started=$SECONDS
  ./mvnw -B -ntp "$@" || return
  echo "./mvnw $1 took $((SECONDS - started)) s"
}

# Reads paths, and prints the names of the test classes with the given suffixes as Maven takes them.
class_list() { # suffixes, such as 'Test|Spec'
  sed -nE "s#.*/([A-Za-z0-9]+($1))\.(java|scala)\$#\1#p" | sort -u | paste -sd, -
}

# Maven runs all tests if a selection is empty, so an empty one gets a name that no class has.
verify_only() { # the paths of test classes, one on each line, then arguments for Maven
  local module_tests integration_tests
  module_tests=$(class_list 'Test|Spec' <<<"$1")
  integration_tests=$(class_list IT <<<"$1")
  maven verify "${@:2}" -DskipModuleTests=false \
    "-Dtest=${module_tests:-None}" "-Dit.test=${integration_tests:-None}"
}

prepare_tests() {
  heading 'real programs and reference data'
  find_programs
  rm -rf ./{*,*/*,*/*/*}/target/{*-reports*,jacoco.exec,coverage}
}

summarize_tests() { # lines that say what else was not tested
  local coverage=simulator/target/coverage report reports=()
  if [[ -f $coverage/jacoco.csv ]]; then
    heading "branch coverage (details in $coverage/index.html)"
    awk -F, 'NR > 1 { sub(/.*skew-/, "", $1); all[$1] += $6 + $7; covered[$1] += $7 }
      END { for (m in all) printf "%-12s %5.1f%% of %d\n", m, 100 * covered[m] / all[m], all[m] }' \
      "$coverage/jacoco.csv" | sort
  fi

  heading 'not tested in this run'
  if (($#)); then
    printf '%s\n' "$@"
  fi
  if ((${#missing[@]})); then
    printf 'missing: %s\n' "${missing[@]}"
  fi
  if ((!is_soak)); then
    echo 'The soak tests run with .ci/run -Psoak, or one part of .ci/soak at a time with .ci/run -Psoak -Dpart=NAME'
  fi
  for report in ./{*,*/*,*/*/*}/target/*-reports*/TEST-*.xml; do
    [[ ! -f $report ]] || reports+=("$report")
  done
  java -XX:TieredStopAtLevel=1 .ci/TestSummary.java ${reports[@]+"${reports[@]}"}
}

finish() { # the exit code
  if (($1)); then
    heading "FAILED after $SECONDS s"
  else
    heading "passed in $SECONDS s"
  fi
  exit "$1"
}
