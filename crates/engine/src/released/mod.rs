//! Backward compatibility: the types, names and signatures of earlier releases, which cannot change.

mod deck;
