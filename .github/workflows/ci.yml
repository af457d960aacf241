# Only calls the project's scripts, so that every job can be repeated on any machine. See CONTRIBUTING.md.
name: CI

on:
  push:
    branches: [main]
    tags: ["v[0-9]*"]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
    - cron: "17 4 * * 6"
  workflow_dispatch:
    inputs:
      extent:
        description: What to run
        type: choice
        options: [gate, full, long]

permissions:
  contents: read

jobs:
  gate:
    if: (github.event_name == 'push' && github.ref_type == 'branch') || github.event_name == 'pull_request' || inputs.extent == 'gate'
    strategy:
      fail-fast: false
      matrix:
        stage: [quick, timed, loops, allocation, tests, races, compatibility, spring, packaging, lint]
    uses: ./.github/workflows/script.yml
    with:
      name: ${{ matrix.stage }}
      command: .ci/run ${{ matrix.stage }}

  release:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: full
    uses: ./.github/workflows/script.yml
    with:
      name: release
      command: packaging/dist/release --home "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "${GITHUB_REF_NAME#v}" target/published/repository
      keep: target/published

  full:
    if: github.event.schedule == '17 1 * * *' || (github.event_name == 'push' && github.ref_type == 'tag') || inputs.extent == 'full'
    strategy:
      fail-fast: false
      matrix:
        stage: [quick, timed, loops, allocation, tests, peaks, grpc, races, compatibility, spring, packaging, publishing, lint]
    uses: ./.github/workflows/script.yml
    with:
      name: ${{ matrix.stage }}
      command: .ci/run full ${{ matrix.stage }}

  long:
    if: github.event.schedule == '17 4 * * 6' || inputs.extent == 'long'
    strategy:
      fail-fast: false
      matrix:
        suite: [seeds, atomic-seeds, purge-seeds, lent-seeds, write-seeds, batch-seeds, near-seeds, scan-seeds, set-seeds, catch-up-seeds, transactions, window-seeds, orders, consistency, atomic, atomic-redis, redis, crashes, atomic-crashes, transfers, operator,
                redis-operator, soak, scale, growth, catch-up, export, redis-import, turnover, fuzzing, races, callers, cassandra, mutation]
    uses: ./.github/workflows/script.yml
    with:
      name: ${{ matrix.suite }}
      command: testing/long-suite ${{ matrix.suite }}
      packages: build-essential etcd-server faketime redis-server
      java: ${{ matrix.suite == 'callers' && '25' || '17' }}
      minutes: 330
