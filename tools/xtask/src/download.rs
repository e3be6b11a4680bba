//! Builds the release downloads: an archive of the site, a self-contained HTML file and the npm package.

use crate::project::{self, node_script, run};
use anyhow::{Context, Result};
use std::fs;

/// Packs the site in `dist/` into `target/download/`. `address` is the base URL for links shared from the HTML file.
pub(crate) fn package(address: Option<&str>) -> Result<()> {
    let folder = project::root().join("target").join("download");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    let script = |path| node_script(&project::root().join(path));
    run(script("tools/bundler/package.mjs").arg(project::dist()).arg(&folder).args(address))?;
    run(script("tools/npm/pack.mjs").arg(project::dist()).arg(&folder))?;
    println!("\n{}:", folder.display());
    for file in fs::read_dir(&folder)?.flatten() {
        let kilobytes = file.metadata().map_or(0, |metadata| metadata.len() / 1000);
        println!("  {kilobytes:>6} kB  {}", file.file_name().display());
    }
    Ok(())
}
