//! The names of the network models.

use consensus_engine::scenario::Model;

/// The name of a model with its article, as in "over a synchronous network".
pub fn article(model: Model) -> &'static str {
    if model == Model::Asynchronous { "an " } else { "a " }
}

pub fn model(model: Model) -> &'static str {
    match model {
        Model::Synchronous => "synchronous",
        Model::PartiallySynchronous => "partially synchronous",
        Model::Asynchronous => "asynchronous",
    }
}
