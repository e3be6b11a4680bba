//! Collects the *evidence*: the facts shown beside each node, such as its term, timer and lease.

use crate::browser::play::run::Run;
use consensus_presentation::stage::evidence::Evidence;
use std::rc::Rc;

/// Returns the facts to show, including those that the narration or the `texts` around the stage refer to.
pub fn evidence(run: &Run, texts: &[&str]) -> Rc<Evidence> {
    let mut evidence = Evidence::of(run.world(), &run.view.cluster, run.shown());
    if let Some(narration) = run.narration() {
        evidence.support(&narration.caption);
        evidence.support(&narration.text);
        narration.stops.iter().for_each(|stop| evidence.support(&stop.text));
    }
    texts.iter().for_each(|text| evidence.support(text));
    Rc::new(evidence)
}
