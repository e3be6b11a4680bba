//! Tests that the random scenarios generated for swarm testing are valid.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use test_support::effort::TestEffort;

#[test]
fn every_variant_of_every_protocol_accepts_its_generated_scenarios() {
    for protocol in registry::ALL {
        for variant in protocol.variants.iter().map(|variant| variant.id).chain(["correct"]) {
            let generate =
                |seed| [swarm::generate(protocol, variant, seed), swarm::generate_varied(protocol, variant, seed)];
            for scenario in TestEffort::new(40, 200).seeds().flat_map(generate) {
                let title = scenario.title.clone();
                assert_eq!(Session::try_new(scenario).err(), None, "{title}, {variant}");
            }
        }
    }
}
