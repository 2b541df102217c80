# Checks each push and pull request, and simulates failures once a week or on request.
# Set the repository variable SKEW_ARCHIVE_URL to the location of your skew-VERSION.tar.gz.
# In another CI system, use the same commands.
name: Skew
on:
  push:
  pull_request:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  alerts:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      SKEW_CACHE: "off" # a startup cache does not pay off for a few commands
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # skew audit --since reads an earlier commit
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - name: Install Skew
        env:
          SKEW_ARCHIVE_URL: ${{ vars.SKEW_ARCHIVE_URL }}
        run: |
          curl -fsSL -o "$RUNNER_TEMP/skew.tar.gz" "${SKEW_ARCHIVE_URL:?set this repository variable}"
          mkdir "$RUNNER_TEMP/skew"
          tar -xzf "$RUNNER_TEMP/skew.tar.gz" -C "$RUNNER_TEMP/skew" --strip-components 1
          echo "$RUNNER_TEMP/skew/bin" >> "$GITHUB_PATH"
