name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    name: Suite ${{ matrix.suite }}
    strategy:
      fail-fast: false
      matrix:
        suite: [gate, sim-gossip, sim-data, network, faults, cluster, soak, operations, routine, agent, dashboard, packaging, platforms, windows, release]
    uses: ./.github/workflows/suite.yml
    with:
      suite: ${{ matrix.suite }}
      seed: ${{ github.run_number }}000

  new-seeds:
    name: New seeds of the whole stack
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [0, 1, 2, 3]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Each run takes the next 2,000 seeds, above those that other checks use. A rerun repeats them.
      - run: >
          ./mvnw -B -ntp test -DargLine= -Dtest=StackTest -Dseeds=500
          -DfirstSeed=$((1000000 + GITHUB_RUN_NUMBER * 2000 + ${{ matrix.part }} * 500))

  membership:
    name: New seeds of the membership protocol
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: >
          ./mvnw -B -ntp test -DargLine= -Dtest=RandomFaultsTest -Dlong
          -DfirstSeed=$((1000000 + GITHUB_RUN_NUMBER * 500))
