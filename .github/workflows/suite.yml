name: Suite

on:
  workflow_call:
    inputs:
      suite:
        type: string
        required: true
      seed:
        type: string
        default: '1'

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: debian:12
      options: --privileged --init # for network namespaces, firewall rules and mounts
    steps:
      - run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends \
            bzip2 ca-certificates curl git procps unzip
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # Some tests compile the latest release.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: |
          git config --global --add safe.directory "$PWD"
          deploy/test.sh --install --suite "$SUITE" --seed "$SEED"
        env:
          SUITE: ${{ inputs.suite }}
          SEED: ${{ inputs.seed }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ inputs.suite }}
          path: |
            target/test-logs
            target/interop
            target/soak/**/*.log
