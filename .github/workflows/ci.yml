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
    name: ${{ matrix.stages }}
    strategy:
      fail-fast: false
      matrix:
        # Together, these are all stages of .ci/run.
        stages: [tree scripts lint plugins, module-tests, integration-tests]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # As root on Debian, .ci/install can install the real programs that the tests compare Skew with.
    container:
      image: node:24-bookworm
      options: --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: .ci/run install
      - run: .ci/run ${{ matrix.stages }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ strategy.job-index }}
          path: "**/target/*-reports*"
          if-no-files-found: ignore
