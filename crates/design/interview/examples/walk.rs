//! Runs each choice of a problem's walkthrough under five seeds, and prints its sentences and its mistakes.
//!
//! `cargo run --profile native -p design_interview --example walk -- FILE`

use design_interview::walkthrough::{Walkthrough, audit};
use std::process::ExitCode;

fn main() -> Result<ExitCode, Box<dyn std::error::Error>> {
    let path = std::env::args().nth(1).ok_or("name a problem's file")?;
    let walkthrough = Walkthrough::read(&path, &std::fs::read_to_string(&path)?)?;
    let (transcript, mistakes) = audit(&walkthrough, 5);
    transcript.iter().for_each(|line| println!("{line}"));
    mistakes.iter().for_each(|mistake| eprintln!("{mistake}"));
    Ok(if mistakes.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
