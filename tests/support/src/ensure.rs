//! Assertions that return an error, so that the caller can name the run that failed.

/// Fails a check unless the condition holds.
#[macro_export]
macro_rules! ensure {
    ($condition:expr) => {
        $crate::ensure!($condition, "not {}", stringify!($condition))
    };
    ($condition:expr, $($why:tt)*) => {
        if !$condition {
            return Err(format!($($why)*));
        }
    };
}
