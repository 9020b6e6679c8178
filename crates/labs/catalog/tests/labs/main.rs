//! The tests that every lab must pass. Each is named after its lab, as in `lab::saga::trials::trials_hold`.

#[macro_use]
mod runner;

mod choices;
mod code_notes;
mod coverage;
mod grids;
mod guides;
mod intake;
mod lessons;
mod minutes;
mod numbers;
mod play;
mod promises;
mod questions;
mod registry;
mod repairs;
mod scope;
mod search;
mod searches;
mod space_time;
mod steps;
mod stored;
mod stories;
mod tallies;
mod terms;
mod ticks;
mod trials;
mod usage;
mod vocabulary;
mod whiteboard;
mod words;

fn main() {
    let modules = [
        choices::tests(),
        code_notes::tests(),
        coverage::laws::tests(),
        coverage::mistakes::tests(),
        grids::tests(),
        guides::tests(),
        intake::tests(),
        lessons::tests(),
        minutes::tests(),
        numbers::tests(),
        play::tests(),
        promises::tests(),
        questions::tests(),
        registry::tests(),
        repairs::tests(),
        scope::tests(),
        search::tests(),
        space_time::tests(),
        steps::tests(),
        stored::tests(),
        stories::tests(),
        tallies::tests(),
        terms::tests(),
        ticks::tests(),
        trials::tests(),
        usage::tests(),
        vocabulary::tests(),
        whiteboard::tests(),
        words::tests(),
    ];
    libtest_mimic::run(&runner::ARGUMENTS, runner::chosen(modules.into_iter().flatten())).exit();
}
