name: Soak

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
    inputs:
      part:
        description: The name of a file in .ci/soak, without .txt. Without it, all parts run.
      seed:
        description: The seed of a run that you want to repeat. Without it, a new seed is drawn.

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ inputs.part }}

jobs:
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.plan.outputs.parts }}
      seed: ${{ steps.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - id: plan
        name: List the parts and draw the seed
        shell: bash
        env:
          PART: ${{ inputs.part }}
          SEED: ${{ inputs.seed }}
        run: .ci/plan-soak "$PART" "$SEED" | tee -a "$GITHUB_OUTPUT"

  soak:
    name: ${{ matrix.part }}
    needs: plan
    strategy:
      fail-fast: false
      # This leaves runners free for pull requests.
      max-parallel: 10
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: node:24-bookworm
      # The labs create network namespaces and firewall rules.
      options: --init ${{ startsWith(matrix.part, 'lab-') && '--privileged' || '' }}
    env:
      LANG: C.UTF-8
      PART: ${{ matrix.part }}
      SEED: ${{ needs.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: Say how to repeat this run
        run: echo "At commit $GITHUB_SHA, run \`.ci/run -Psoak -Dpart=$PART -Dskew.seed=$SEED\`" | tee -a "$GITHUB_STEP_SUMMARY"
      - run: .ci/run -Psoak "-Dpart=$PART" "-Dskew.seed=$SEED"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.part }}
          path: |
            **/target/*-reports*
            simulator/target/mutants-*
            visualizer/target/screenshots
