# Fuzzing takes about 40 minutes, which is too long for each push.
name: fuzz

on:
  schedule:
    # On Mondays. GitHub delays runs most at the full hour.
    - cron: "23 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: rust:1.100-bookworm
      options: --init
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask fuzz --seconds 120
      - name: Keep the failing inputs
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: found-${{ github.run_attempt }}
          path: target/fuzz/found
