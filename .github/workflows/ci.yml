name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # As root on Debian, .ci/run installs the real programs that the tests compare Skew with.
    container:
      image: node:20-bookworm
      options: --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
      - name: Trust the checkout, which belongs to the user of the runner
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default. Trace hashes are compared with the other.
          java-version: |
            25
            17
      - name: Install micromamba, which provides Helm and Kustomize
        uses: mamba-org/setup-micromamba@v2
      - run: JAVA25_HOME=$JAVA_HOME_25_X64 .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: "**/target/*-reports*"
