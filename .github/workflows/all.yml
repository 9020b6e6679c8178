# `cargo xtask test all` in four jobs, the tests that need Rust alone on Windows and macOS, a short run of every
# benchmark, and the archives of a release.
name: all tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  # A release waits for these tests.
  workflow_call:

permissions:
  contents: read

# The group must differ from that of publish.yml, which calls this workflow. Each tag has its own
# group, so a nightly run cancels no release.
concurrency:
  group: all-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.job }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # No stage may be skipped, and the set-up installs browsers and servers from Debian's packages, as root.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    strategy:
      fail-fast: false
      matrix:
        # Stages that share a build share a job.
        include:
          - job: lints
            stages: tidy fmt javascript workflows notices licences advisories clippy clippy-wasm32 doc outside
          - job: native
            stages: compile unit searches loom views examples new-lab servers
          - job: page
            stages: browser first-labs firefox pure-wasm run trunk
          - job: site
            stages: size installed e2e webkit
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
            target
          key: ${{ matrix.job }}-${{ hashFiles('Cargo.lock', 'package-lock.json') }}
          restore-keys: ${{ matrix.job }}-
      - run: .ci/run ${{ matrix.stages }}

  other-systems:
    name: test on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo test
      - run: cargo xtask test
        env:
          FAULTLINE_AFTER_CARGO_TEST: "1"

  # No test runs a benchmark, so one could break unseen. The figures of a shared runner mean little.
  benchmarks:
    if: github.ref_type != 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: rust:1.100-bookworm
      # The real servers run in namespaces of their own, with their own mounts and packet filters.
      options: --init --shm-size 2g --privileged
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask bench --short

  # A release makes its archives in publish.yml. Between releases, this job shows that they can be made.
  package:
    if: github.ref_type != 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask package

  package-other-systems:
    name: package on ${{ matrix.os }}
    if: github.ref_type != 'tag'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask package
