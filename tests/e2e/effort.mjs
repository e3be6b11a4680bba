// The JavaScript tests' part of `RANDOM_TESTS`, which `tests/support/src/effort.rs` describes.

/** Whether a test that repeats its steps for many cases tries only a sample of them. */
export const IS_QUICK = (process.env.RANDOM_TESTS || "quick") === "quick";

/**
 * Returns the cases for which a test repeats its steps: all at the full count, and otherwise every third, or one of two.
 * Each `turn` gets another sample, so that an outer loop can share the cases among its turns.
 */
export function sample(cases, turn = 0) {
  const stride = IS_QUICK ? Math.min(cases.length, 3) : 1;
  return cases.filter((_, index) => index % stride === turn % stride);
}
