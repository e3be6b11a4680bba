// The JavaScript tests' part of `RANDOM_TESTS`, which `tests/support/src/effort.rs` describes.

/** Whether a test that repeats its steps for many cases tries only a sample of them. */
export const IS_QUICK = (process.env.RANDOM_TESTS || "quick") === "quick";
