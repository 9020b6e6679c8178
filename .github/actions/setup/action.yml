name: setup
description: Adds what `cargo xtask` needs to the container rust:1.100-bookworm, or to a runner with Windows or macOS. The checkout comes first.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 26
    - name: Trust the checkout
      shell: bash
      run: |
        # Git refuses a checkout that another user owns.
        git config --global --add safe.directory '*'
    - name: Get the same Rust as the container has
      if: runner.os != 'Linux'
      shell: bash
      run: |
        rustup toolchain install 1.100 --profile minimal --no-self-update
        rustup default 1.100
    - name: Get micromamba, which installs MySQL, Redis and the tools
      if: runner.os == 'Linux'
      shell: bash
      env:
        VERSION: 2.9.0-0
        # The digest of `bin/micromamba` in conda-forge's package, which the release copies.
        SHA256: 366cd9cd8be14df1ab8ed50352a82111082a36686b2d389fdb79a92c3fafb3e3
      run: |
        download="$RUNNER_TEMP/micromamba"
        curl --fail --location --retry 3 --silent --show-error --output "$download" \
          "https://github.com/mamba-org/micromamba-releases/releases/download/$VERSION/micromamba-linux-64"
        echo "$SHA256  $download" | sha256sum --check --strict
        install "$download" /usr/local/bin/micromamba
