# Runs one of the project's scripts as root on Debian, where .ci/run can install what its tests need.
name: Script

on:
  workflow_call:
    inputs:
      name: {type: string, required: true}
      command: {type: string, required: true}
      packages: {type: string, default: ""}
      keep: {type: string, default: ""}
      java: {type: string, default: "17"}
      minutes: {type: number, default: 90}

permissions:
  contents: read

jobs:
  script:
    name: ${{ inputs.name }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: debian:12
      # Tests kill processes, whose orphans somebody must reap.
      options: --init --shm-size=1g
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get -q update && apt-get install -y -q --no-install-recommends bzip2 ca-certificates curl git maven procps ${{ inputs.packages }}
      - uses: actions/checkout@v4
        with:
          # Releases are built from their commits.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ inputs.java }}
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: ${{ inputs.command }}
      - if: inputs.keep != ''
        uses: actions/upload-artifact@v4
        with:
          name: ${{ inputs.name }}
          path: ${{ inputs.keep }}
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ inputs.name }}
          path: "**/target/quick/*-reports"
