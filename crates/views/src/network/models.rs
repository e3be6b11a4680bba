//! The names of the network models.

use consensus_simulation::scenario::Model;

/// Returns the indefinite article for a model's name, with a trailing space, as in "over a synchronous network".
pub(crate) fn article(model: Model) -> &'static str {
    if model == Model::Asynchronous { "an " } else { "a " }
}

/// Returns the model's name as a lowercase adjective.
pub fn model(model: Model) -> &'static str {
    match model {
        Model::Synchronous => "synchronous",
        Model::PartiallySynchronous => "partially synchronous",
        Model::Asynchronous => "asynchronous",
    }
}
