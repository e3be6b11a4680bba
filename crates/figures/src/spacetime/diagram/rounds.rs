//! The diagram on the axis of rounds: the last rounds before the present.

use super::{BEFORE, FONT, KEPT, NEAR, SpacetimeDiagram, Window, explain_hover};
use crate::drawing::{Align, Drawing, Ink, Text, line_height};
use crate::spacetime::columns::{Exchange, Frame, Plan, Source, recent};
use crate::spacetime::content::Span;
use crate::spacetime::transcript::Transcript;
use crate::spacetime::{markers, words};
use consensus_engine::protocol::NodeId;
use consensus_engine::session::Session;
use consensus_stage::geometry::{Rect, point};
use consensus_stage::text::{Font, SMALL};

/// The number of events before the present in which rounds are searched.
const SEARCHED: u32 = 1500;
/// The width of a canvas below which the letters are smaller.
const NARROW: f64 = 500.0;
/// The distance of the clients' line from the first node's, and the space around the outer lines.
const CLIENTS: f64 = 42.0;
const OUTSIDE: f64 = 22.0;

/// What the plan depends on, besides the run.
#[derive(PartialEq)]
struct Moment {
    present: u32,
    told: Vec<u32>,
    examined: (Option<u32>, Option<NodeId>),
    font: Font,
    tall: bool,
}

/// The last rounds, which are kept from frame to frame.
pub struct Recent {
    moment: Moment,
    plan: Plan,
    spans: Vec<Span>,
}

impl SpacetimeDiagram {
    /// Returns the diagram, and the event under the pointer.
    pub(super) fn in_rounds(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        self.follow(session);
        let font = if window.size.0 < NARROW { SMALL } else { FONT };
        let moment = Moment {
            present: session.world().events(),
            told: window
                .beat
                .iter()
                .filter(|beat| !beat.folded)
                .flat_map(|beat| &beat.messages)
                .map(|own| own.id)
                .collect(),
            examined: (window.selected, window.perspective),
            font,
            tall: window.lane() > 2.0 * line_height(font) + 10.0,
        };
        let kept = self.recent.take().filter(|recent| recent.moment == moment);
        let recent = kept.unwrap_or_else(|| self.plan(session, window, moment));
        let Recent { plan, spans, moment } = &*self.recent.insert(recent);

        let width = window.size.0 - 1.0;
        let filled = (1..=plan.columns()).take_while(|end| plan.width(0..*end) <= width).count().max(1);
        self.most_back = plan.columns().saturating_sub(filled);
        let end = plan.columns() - window.back.min(self.most_back);
        let start = (0..end).find(|start| plan.width(*start..end) <= width).unwrap_or(end.saturating_sub(1));
        let (first, last) = window.extremes();
        let clients = plan.exchange.has_clients().then_some(first - CLIENTS);
        let rows: Vec<f64> = window.rows.iter().copied().chain(clients).collect();
        let headings = (line_height(font) + 1.0) * plan.heading_lines(0..plan.columns()) as f64;
        let top = (clients.map_or(first - OUTSIDE, |y| y - OUTSIDE / 2.0) - headings).max(0.0);
        let area = Rect::from_edges(0.5, top, window.size.0 - 0.5, last + OUTSIDE);
        let frame = Frame { area, rows: &rows, spans, align: Align::Right, told: &moment.told };
        let mut strip = plan.draw(start..end, &frame);
        if let Some(y) = clients {
            let at = point(area.right(), y + 3.0 + line_height(font) / 2.0);
            strip.drawing.write(Text::new(words::CLIENT, at, Align::Right, font), Ink::Soft);
        }
        let corner = point(2.0, area.bottom() + 10.0);
        if plan.columns() == 0 {
            strip.drawing.write(Text::new(words::NO_ROUNDS, corner, Align::Left, font), Ink::Soft);
        }
        strip.drawing.append(markers::legend(&strip.markers, session.scenario().protocol, corner, width - 4.0, font).0);
        let near = window.pointer.and_then(|pointer| {
            let distances = strip.events.iter().map(|(event, at)| (at.distance(pointer), *event, *at));
            distances.filter(|(distance, ..)| *distance <= 1.5 * NEAR).min_by(|a, b| a.0.total_cmp(&b.0))
        });
        near.into_iter().for_each(|(_, event, at)| explain_hover(&mut strip.drawing, session, window, event, at));
        (strip.drawing, near.map(|(_, event, _)| event))
    }

    fn plan(&mut self, session: &Session, window: &Window, moment: Moment) -> Recent {
        let (head, events) = (session.head(), moment.present.saturating_sub(SEARCHED)..moment.present);
        self.milestones.read(head);
        self.examine(session, window);
        let reaches = |own: &Transcript| {
            (own.events().start..own.events().end + BEFORE).contains(&events.start) && own.events().len() < KEPT
        };
        let kept = self.transcript.take().filter(reaches);
        let fresh = || Transcript::new(session, events.start.saturating_sub(BEFORE));
        let transcript = self.transcript.insert(kept.unwrap_or_else(fresh));
        transcript.read(events.end);
        let mut source = Source::of(head, transcript, &self.milestones, events.clone());
        let known = |event: u32| self.cone.as_ref().is_some_and(|cone| cone.past(event) || cone.event() == event);
        if window.perspective.is_some() {
            source.keep(known);
        }
        let chosen = recent(&source, &moment.told);
        let sendings = chosen.iter().filter_map(|id| head.trace().messages.get(*id as usize)).map(|record| record.sent);
        let first = sendings.min().unwrap_or(events.start);
        let mut exchange = Exchange::of(&source, &chosen, first..events.end, |_| true);
        if window.selected.is_some() && window.perspective.is_none() {
            exchange.stress(|id| head.trace().messages.get(id as usize).is_some_and(|record| known(record.ended)));
        }
        // A node cannot see that another one has crashed.
        let spans =
            window.perspective.is_none().then(|| self.milestones.spans(head, exchange.events.clone(), head.now()));
        Recent { plan: Plan::of(exchange, moment.font, moment.tall), spans: spans.unwrap_or_default(), moment }
    }
}
