//! Parses the column "Grade can be changed" of a grading worksheet exported by the learning platform Moodle.
//!
//! The cells say "yes" or "no" in the site's language. Nothing else in the file shows which is which, so this module
//! lists the translations, separated by spaces.

const YES: &str = "yes ja oui sí si sì sim bai da tak ano áno taip jā jah já kyllä igen evet ya có ναι да так כן نعم بله ہاں \
    ใช่ 是 是的 はい 예";
const NO: &str = "no nein nee nej nei non não ez nu nie ne nē ei nem hayır tidak không όχι нет не ні לא لا خیر نہیں \
    ไม่ 否 いいえ 아니오 아니요";

/// Whether Moodle lets the lecturer change a grade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lock {
    Unlocked,
    Locked,
}

impl Lock {
    /// Parses a cell. Returns `None` if it is not a known word for "yes" or "no".
    pub(super) fn read(can_be_changed: &str) -> Option<Lock> {
        let answer = can_be_changed.trim().to_lowercase();
        if YES.split(' ').any(|word| word == answer) {
            Some(Lock::Unlocked)
        } else if NO.split(' ').any(|word| word == answer) {
            Some(Lock::Locked)
        } else {
            None
        }
    }
}
