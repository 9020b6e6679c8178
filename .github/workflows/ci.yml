name: gate

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: true

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # No stage may be skipped, and the set-up installs Chromium from Debian's packages, as root.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The rule about golden traces compares with the history of the main branch.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cache/faultline
            /usr/local/cargo/registry
          key: gate-${{ hashFiles('Cargo.lock', 'package-lock.json') }}
          restore-keys: gate-
      - run: .ci/run
