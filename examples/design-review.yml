# Copy this to .github/workflows/. It reviews designs/*.toml, and fails only for a new or worse finding.
#
# Set these variables of the repository:
#   FAULTLINE_REPOSITORY  owner/name of Faultline's source
#   FAULTLINE_COMMIT      the commit to build, so that a review changes only when a design does
#   FAULTLINE_BASE_URL    optional: a hosted playground, for links that play each finding
name: Design review

on:
  pull_request:
    paths: ["designs/*.toml"]

permissions:
  contents: read
  pull-requests: write

jobs:
  review:
    runs-on: ubuntu-latest
    steps:
      # This is the merge commit. Its first parent is the base branch.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
          persist-credentials: false

      - uses: actions/cache/restore@v5
        id: program
        with:
          path: ~/.cargo/bin/faultline-design
          key: faultline-design-${{ vars.FAULTLINE_COMMIT }}

      - uses: actions/checkout@v7
        if: steps.program.outputs.cache-hit != 'true'
        with:
          repository: ${{ vars.FAULTLINE_REPOSITORY }}
          ref: ${{ vars.FAULTLINE_COMMIT }}
          path: .faultline
          persist-credentials: false

      - name: Install
        if: steps.program.outputs.cache-hit != 'true'
        working-directory: .faultline
        run: cargo install --locked --path crates/faultline-design

      # Saved here, so that a failed review keeps the program too.
      - uses: actions/cache/save@v5
        if: steps.program.outputs.cache-hit != 'true'
        with:
          path: ~/.cargo/bin/faultline-design
          key: ${{ steps.program.outputs.cache-primary-key }}

      - name: Review
        shell: bash
        env:
          FAULTLINE_BASE_URL: ${{ vars.FAULTLINE_BASE_URL }}
        run: |
          git worktree add --detach "$RUNNER_TEMP/base" HEAD^1
          faultline-design review designs/*.toml --baseline "$RUNNER_TEMP/base" --markdown |
            tee "$RUNNER_TEMP/review.md" >> "$GITHUB_STEP_SUMMARY"

      # The token of a fork's pull request cannot comment. Its report is in the summary of the job.
      - name: Comment
        if: ${{ !cancelled() && github.event.pull_request.head.repo.full_name == github.repository }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.number }}
        run: |
          test -s "$RUNNER_TEMP/review.md" || exit 0
          gh pr comment "$NUMBER" --body-file "$RUNNER_TEMP/review.md" --edit-last --create-if-none
