//! Generates random input for parsers. `FUZZ_SEED` sets the first seed.

use crate::effort::TestEffort;
use crate::random_scenarios::Random;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64URL, Engine as _};
use std::panic::{AssertUnwindSafe, catch_unwind};

pub fn for_each_input(check: impl Fn(&mut Random)) {
    for seed in TestEffort::new(500, 3_000).overridden_by("FUZZ_INPUTS").seeds_from("FUZZ_SEED", 1) {
        let checked = catch_unwind(AssertUnwindSafe(|| check(&mut Random(seed.wrapping_mul(0x2545_F491_4F6C_DD1D)))));
        assert!(checked.is_ok(), "FUZZ_SEED={seed} FUZZ_INPUTS=1 repeats this failure");
    }
}

pub fn choose<'a, T>(random: &mut Random, items: &'a [T]) -> &'a T {
    &items[random.index(items.len())]
}

/// Concatenates up to `max_pieces` randomly chosen pieces.
pub fn random_text(random: &mut Random, pieces: &[&str], max_pieces: usize) -> String {
    (0..random.index(max_pieces + 1)).map(|_| *choose(random, pieces)).collect()
}

/// Replaces up to three short ranges, each with one of `pieces` or with a random byte.
pub fn mutate(random: &mut Random, bytes: &[u8], pieces: &[&str]) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    for _ in 0..=random.index(3) {
        let start = random.index(bytes.len() + 1);
        let end = bytes.len().min(start + random.index(4));
        let new =
            if random.index(4) == 0 { vec![random.bits() as u8] } else { choose(random, pieces).as_bytes().to_vec() };
        bytes.splice(start..end, new);
    }
    bytes
}

pub fn assert_single_line(message: &str) {
    assert!((1..2000).contains(&message.len()) && !message.contains(char::is_control), "{message:?}");
}

/// Returns a link with `bytes` as its payload and a valid checksum.
pub fn link_with_checksum(prefix: &str, bytes: &[u8]) -> String {
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(bytes).to_le_bytes();
    format!("{prefix}{}", BASE64URL.encode([bytes, &checksum].concat()))
}
