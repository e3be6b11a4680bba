//! Builds the two lines of text that summarise the current messages, and shortens them to fit a narrow screen.
//!
//! Each line describes a *wave*, a set of messages of one kind about one subject. It has an icon (*sign*), a name, a
//! route and fields, as in "AppendEntries n2 → all · term 1 · A4 at index 12".

use super::Wave;
use crate::scene::Scene;
use crate::signs::Sign;
use crate::words;
use consensus_simulation::sorting::CompactSort;
use consensus_views::text;

/// The width of a line's icon and gaps, as a multiple of the font size.
const ICON_AND_GAPS_WIDTH: f64 = 2.3;
/// The space for describing the message under the pointer, in lines. It gets both lines, but wrapping wastes a part.
const POINTED_LINES: f64 = 1.8;

/// The description of one wave.
#[derive(Clone, Debug, PartialEq)]
pub struct WaveLine {
    pub sign: Sign,
    /// The paper's name for the messages.
    pub name: &'static str,
    /// The senders and receivers, as in "n2 → all".
    pub route: String,
    pub fields: Vec<String>,
    /// Whether all of its messages have arrived or are lost.
    pub is_past: bool,
    /// Whether this describes the message under the pointer, which is shown with all its fields on both lines.
    pub is_pointed: bool,
    /// Shorter forms of the route, the longest first. Replies may omit the route, because they go back to the
    /// requester.
    short_routes: Vec<String>,
    /// Whether the first item of `fields` is the epoch (the term, ballot or view).
    has_epoch: bool,
    /// Whether the last item of `fields` is a remark, such as "earlier", rather than a field of the messages.
    has_remark: bool,
}

impl WaveLine {
    pub(super) fn new(wave: &Wave, scene: &Scene<'_>, is_past: bool) -> WaveLine {
        let mut fields = wave.fields();
        let epoch_word = scene.session.scenario().protocol.epoch_word;
        let has_epoch = epoch_word.zip(fields.first()).is_some_and(|(word, first)| first.starts_with(word));
        let drawn_receiver = if wave.receivers.len() > 1 { wave.drawn_receiver } else { None };
        let remark =
            if is_past { Some(words::EARLIER_WAVE.to_owned()) } else { drawn_receiver.map(words::emphasised_receiver) };
        let has_remark = remark.is_some();
        fields.extend(remark);
        WaveLine {
            sign: wave.sign.clone(),
            name: wave.kind.name,
            route: wave.route(),
            fields,
            is_past,
            is_pointed: false,
            short_routes: if wave.kind.reply { vec![wave.destination(), String::new()] } else { Vec::new() },
            has_epoch,
            has_remark,
        }
    }

    /// Returns the line for the message under the pointer.
    pub(super) fn pointed(message: &Wave, scene: &Scene<'_>) -> WaveLine {
        WaveLine { is_pointed: true, ..WaveLine::new(message, scene, false) }
    }

    /// Returns the line with as much text as fits into `width`. Drops the remark, the epoch and the route of a reply
    /// before it drops other fields, starting from the last.
    fn fitted(&self, width: f64, font: f64) -> WaveLine {
        let lines = if self.is_pointed { POINTED_LINES } else { 1.0 };
        let max_width = lines * width - name_width(self.name, font);
        let fits =
            |line: &WaveLine| text::regular(font).width(&format!("{}{}", line.route, line.details())) <= max_width;
        let shortened = |route: &str, fields: &[String]| WaveLine {
            route: route.to_owned(),
            fields: fields.to_vec(),
            ..self.clone()
        };
        let mut candidates = vec![self.clone()];
        let field_count = self.fields.len() - usize::from(self.has_remark);
        for count in (0..=field_count).rev() {
            let fields = &self.fields[..count];
            candidates.push(shortened(&self.route, fields));
            if !self.is_pointed {
                let essential = if self.has_epoch && count > 1 { &fields[1..] } else { fields };
                candidates.extend(
                    [&self.route].into_iter().chain(&self.short_routes).map(|route| shortened(route, essential)),
                );
            }
        }
        candidates.into_iter().find(fits).unwrap_or_else(|| shortened("", &[]))
    }

    /// Returns the fields as they follow the route, as in " · term 1 · A4 at index 12".
    pub fn details(&self) -> String {
        self.fields.iter().map(|field| format!(" · {field}")).collect()
    }
}

/// A kind of message that is named without its route and its fields, because both lines describe other kinds.
#[derive(Clone, Debug, PartialEq)]
pub struct KindLabel {
    pub sign: Sign,
    pub name: &'static str,
    /// Whether all messages of this kind have arrived or are lost.
    pub is_past: bool,
}

/// All labels for the messages that are visible at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WaveLabels {
    pub lines: [Option<WaveLine>; 2],
    /// In the order of their appearance.
    pub other_kinds: Vec<KindLabel>,
}

/// A line with the other kinds that share its width.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FittedLine {
    pub wave: Option<WaveLine>,
    pub other_kinds: Vec<KindLabel>,
}

impl WaveLabels {
    /// Puts the labels on one line of this `width`. It describes one wave, and only names the others. Names take
    /// precedence over routes and fields.
    pub fn fitted(&self, width: f64, font: f64) -> FittedLine {
        let mut waves: Vec<&WaveLine> = self.lines.iter().flatten().collect();
        waves.compact_sort_by_key(|wave| wave.is_past);
        let second = waves.get(1).filter(|second| second.name != waves[0].name);
        let second = second.map(|wave| KindLabel { sign: wave.sign.clone(), name: wave.name, is_past: wave.is_past });

        let min_wave_width = waves.first().map_or(0.0, |wave| name_width(wave.name, font));
        let mut wave_width = width;
        let mut other_kinds = Vec::new();
        for kind in second.into_iter().chain(self.other_kinds.iter().cloned()) {
            let remaining = wave_width - name_width(kind.name, font);
            if remaining >= min_wave_width {
                wave_width = remaining;
                other_kinds.push(kind);
            }
        }
        FittedLine { wave: waves.first().map(|wave| wave.fitted(wave_width, font)), other_kinds }
    }
}

/// Returns the width of a name with its sign, px.
fn name_width(name: &str, font: f64) -> f64 {
    ICON_AND_GAPS_WIDTH * font + text::bold(font).width(name)
}
