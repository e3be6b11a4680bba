//! Backward compatibility: converts the engine's internal types to the public types of earlier releases, which cannot
//! change.

mod deck;
