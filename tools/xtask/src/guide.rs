//! Follows `docs/adding-a-protocol.md` in a clone of the last commit. These code blocks of the guide are steps:
//!
//! | block | step |
//! |---|---|
//! | `sh` | Run each command. It must succeed, unless it ends with the comment `# exits with CODE`. |
//! | `diff` | Apply each hunk. A hunk begins with a comment that names its file, and ends at an empty line. |
//! | any block after a line that ends with ``as `PATH`:`` | Save it there. |

use crate::project::{self, command, run};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;

const GUIDE: &str = "docs/adding-a-protocol.md";

enum Step {
    Run(String),
    Save { path: String, text: String },
    Replace { path: String, old: String, new: String },
}

/// Performs all steps. After a failure, the clone is kept.
pub(crate) fn check() -> Result<()> {
    // Clone outside the checkout, so that Cargo cannot pick up the checkout's configuration.
    let clone = std::env::temp_dir().join(format!("consensus-guide-{}", std::process::id()));
    run(command("git").args(["clone", "--quiet"]).arg(project::root()).arg(&clone))?;
    for step in steps(&fs::read_to_string(clone.join(GUIDE))?)? {
        perform(&step, &clone).with_context(|| format!("following {GUIDE} in {}", clone.display()))?;
    }
    Ok(fs::remove_dir_all(&clone)?)
}

fn steps(guide: &str) -> Result<Vec<Step>> {
    let parts: Vec<&str> = guide.split("\n```").collect();
    let mut steps = Vec::new();
    for [prose, block] in parts.as_chunks().0 {
        let (language, code) = block.split_once('\n').context("a code block is empty")?;
        if let Some(path) = file_named_by(prose) {
            steps.push(Step::Save { path: path.to_owned(), text: format!("{code}\n") });
        } else if language == "sh" {
            steps.extend(code.replace("\\\n", "").lines().map(|line| Step::Run(line.to_owned())));
        } else if language == "diff" {
            for hunk in code.split("\n\n") {
                steps.push(replacement(hunk)?);
            }
        }
    }
    Ok(steps)
}

fn file_named_by(prose: &str) -> Option<&str> {
    let (before, path) = prose.trim_end().strip_suffix("`:")?.rsplit_once('`')?;
    before.trim_end().ends_with(" as").then_some(path)
}

fn replacement(hunk: &str) -> Result<Step> {
    let parts = hunk.strip_prefix(" // ").and_then(|rest| rest.split_once('\n'));
    let (path, lines) = parts.with_context(|| format!("this hunk names no file:\n{hunk}"))?;
    let side =
        |sign| lines.lines().filter_map(|line| line.strip_prefix([' ', sign])).flat_map(|line| [line, "\n"]).collect();
    Ok(Step::Replace { path: path.to_owned(), old: side('-'), new: side('+') })
}

fn perform(step: &Step, root: &Path) -> Result<()> {
    match step {
        Step::Run(line) => {
            println!("\n$ {line}");
            let status = command("sh").args(["-c", line]).current_dir(root).env_remove("CARGO_TARGET_DIR").status()?;
            let expected = line.split_once("# exits with ").map_or(Ok(0), |(_, code)| code.parse())?;
            ensure!(status.code() == Some(expected), "`{line}` ended with {status}");
        }
        Step::Save { path, text } => fs::write(root.join(path), text).with_context(|| path.clone())?,
        Step::Replace { path, old, new } => {
            let text = fs::read_to_string(root.join(path)).with_context(|| path.clone())?;
            ensure!(text.matches(old).count() == 1, "{path} must contain this exactly once:\n{old}");
            fs::write(root.join(path), text.replace(old, new))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_guide_edits_existing_lines_and_ends_with_the_native_tests() {
        let steps = steps(&fs::read_to_string(project::root().join(GUIDE)).unwrap()).unwrap();
        assert!(matches!(steps.last(), Some(Step::Run(line)) if line == "cargo xtask test native"));
        let mut checked = 0;
        for step in steps {
            // The other files are created by the guide.
            if let Step::Replace { path, old, new } = step
                && let Ok(text) = fs::read_to_string(project::root().join(&path))
            {
                assert!(text.contains(&old) || text.contains(&new), "{GUIDE} expects this in {path}:\n{old}");
                checked += 1;
            }
        }
        assert!(checked > 0);
    }
}
