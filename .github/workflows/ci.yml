name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.job }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # No stage may be skipped, and the set-up installs browsers and servers from Debian's packages, as root.
    container:
      image: rust:1.95-bookworm
      options: --init --shm-size 2g
    strategy:
      fail-fast: false
      matrix:
        # Stages that share a build share a job.
        include:
          - job: lints
            stages: tidy fmt javascript notices licences advisories clippy clippy-wasm32 doc api
          - job: native
            stages: unit loom
          - job: page
            stages: browser pure-wasm install trunk
          - job: site
            stages: size e2e
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          # The rule about golden traces compares with the history of the main branch.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with:
          node-version: 20
      - name: Trust the checkout, and get micromamba for MySQL and the tools
        run: |
          git config --global --add safe.directory '*'
          curl --fail --location --silent --show-error --output /usr/local/bin/micromamba \
            https://github.com/mamba-org/micromamba-releases/releases/latest/download/micromamba-linux-64
          chmod +x /usr/local/bin/micromamba
      - uses: actions/cache@5a3ec84eff668545956fd18022155c47e93e2684 # v4.2.3
        with:
          path: |
            ~/.cache/faultline
            /usr/local/cargo/registry
            target
          key: ${{ matrix.job }}-${{ hashFiles('Cargo.lock', 'package-lock.json') }}
          restore-keys: ${{ matrix.job }}-
      - run: .ci/run ${{ matrix.stages }}
