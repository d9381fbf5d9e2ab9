#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| conflux_sim::fuzz::compact(data));
