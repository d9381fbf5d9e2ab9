//! Parses sizes and durations. A bare number has the unit that its flag has always had.

use std::num::NonZeroU32;
use std::time::Duration;

use crate::input::unwrap;

const DAY: f64 = 24.0 * 60.0 * 60.0;
/// Longer times are shortened to this, so that adding them to the current time cannot overflow.
const MAX_SECONDS: f64 = 365.0 * DAY;

const BYTES: &[(&str, f64)] = &[
    ("B", 1.0),
    ("KB", 1e3),
    ("MB", 1e6),
    ("GB", 1e9),
    ("TB", 1e12),
    ("KiB", 1024.0),
    ("MiB", (1u64 << 20) as f64),
    ("GiB", (1u64 << 30) as f64),
    ("TiB", (1u64 << 40) as f64),
];
const SECONDS: &[(&str, f64)] = &[("ms", 1e-3), ("s", 1.0), ("m", 60.0), ("h", 3600.0), ("d", DAY)];

/// The value of a number that is followed by one of these units.
fn with_unit(text: &str, units: &[(&str, f64)]) -> Option<f64> {
    let (number, unit) = text.split_at(text.find(|it: char| !it.is_ascii_digit() && it != '.')?);
    let (_, factor) = units.iter().find(|(name, _)| name.eq_ignore_ascii_case(unit.trim()))?;
    Some(number.parse::<f64>().ok()? * factor)
}

pub(crate) fn bytes<T: TryFrom<u64>, const MIN: u64>(text: &str) -> Result<T, String> {
    let text = unwrap(text);
    let bytes = text.parse().ok().or_else(|| Some(with_unit(text, BYTES)?.round() as u64));
    let why = || format!("expected a size of at least {MIN} B, such as 500000, 25MiB or 5GB");
    let bytes = bytes.filter(|bytes| *bytes >= MIN).ok_or_else(why)?;
    bytes.try_into().map_err(|_| "expected less than 4GiB".into())
}

pub(crate) fn byte_rate(text: &str) -> Result<NonZeroU32, String> {
    bytes::<u32, 1>(text).map(|bytes| NonZeroU32::new(bytes).expect("it is at least 1"))
}

pub(crate) fn seconds(text: &str) -> Result<Duration, &'static str> {
    let text = unwrap(text);
    let seconds = text.parse().ok().or_else(|| with_unit(text, SECONDS));
    let seconds = seconds.filter(|it| it.is_finite() && *it > 0.0);
    let seconds = seconds.ok_or("expected a number of seconds above 0, or a time such as 2m")?;
    Ok(Duration::from_secs_f64(seconds.clamp(0.01, MAX_SECONDS)))
}

/// A duration as a whole multiple of `unit` seconds.
fn whole(text: &str, unit: f64) -> Option<u32> {
    let text = unwrap(text);
    let converted = with_unit(text, SECONDS).map(|seconds| seconds / unit);
    text.parse().ok().or(converted.filter(|it| it.fract() == 0.0).map(|it| it as u32))
}

pub(crate) fn whole_seconds(text: &str) -> Result<u32, &'static str> {
    whole(text, 1.0).ok_or("expected a whole number of seconds, such as 60 or 1m")
}

pub(crate) fn days(text: &str) -> Result<u32, &'static str> {
    let why = "expected a whole number of days above 0, such as 30 or 30d";
    whole(text, DAY).filter(|days| *days > 0).ok_or(why)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_may_have_a_unit() {
        let sizes =
            [("12", 12), ("5GB", 5_000_000_000), ("1.5 mb", 1_500_000), ("25MiB", 25 << 20)];
        for (text, size) in sizes {
            assert_eq!(bytes::<u64, 1>(text), Ok(size), "{text}");
        }
        for text in ["0GB", "5G", "1,5GB", "-1MB", "GB", "1.5", "30d"] {
            assert!(bytes::<u64, 1>(text).is_err(), "{text}");
        }
        assert!(bytes::<u32, 1>("5GB").is_err());
    }

    #[test]
    fn a_duration_may_have_a_unit() {
        assert_eq!(["30", "30d", "48h"].map(days), [Ok(30), Ok(30), Ok(2)]);
        // Somebody who means six months must not get six minutes.
        assert!(["6m", "36h", "0d", "1.5"].iter().all(|text| days(text).is_err()));
        assert_eq!(["120", "2m", "120000ms"].map(seconds), [Ok(Duration::from_secs(120)); 3]);
        assert_eq!(["0", "1m"].map(whole_seconds), [Ok(0), Ok(60)]);
    }
}
