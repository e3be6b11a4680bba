name: set-up
description: Installs Node.js, and the version of Rust that Cargo.toml names. A newer Rust on the runner changes nothing.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 22
    - name: Install Rust
      shell: bash
      run: |
        version=$(sed -n 's/^rust-version = "\([0-9.]*\)".*/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --no-self-update
        echo "RUSTUP_TOOLCHAIN=$version" >> "$GITHUB_ENV"
