//! Parses the values of flags and environment variables as people type them.

use std::net::IpAddr;

use ipnet::IpNet;
use time::OffsetDateTime;
use time::format_description::parse_owned;
use time::format_description::well_known::{Rfc2822, Rfc3339};

/// How `date -I`, psql, `git log` and `date` write times.
const LAYOUTS: [&str; 4] = [
    "[year]-[month]-[day][first [T] [ ]]CLOCK[optional [ ]]OFFSET",
    "DAY CLOCK [year] OFFSET",
    "DAY CLOCK OFFSET [year]",
    "DAY [hour repr:12]:[minute]:[second] [period] OFFSET [year]",
];
const DAY: &str = "[weekday repr:short] [month repr:short] [day padding:none]";
const CLOCK: &str = "[hour]:[minute][optional [:[second][optional [[first [.] [,]][subsecond]]]]]";
const OFFSET: &str = "[offset_hour sign:mandatory][optional [[optional [:]][offset_minute]]]";

/// Removes what `.env` files and secret stores leave around a value: a BOM, white space, quotes.
pub(crate) fn unwrap(text: &str) -> &str {
    let text = text.trim_start_matches('\u{feff}').trim();
    let unquote = |quote| text.strip_prefix(quote)?.strip_suffix(quote);
    unquote('"').or_else(|| unquote('\'')).unwrap_or(text).trim()
}

/// A limit. Other servers take 0 for "no limit"; here it would lock everyone out.
pub(crate) fn at_least<T: TryFrom<u64>, const MIN: u64>(text: &str) -> Result<T, String> {
    let number = unwrap(text).parse::<u64>().ok().filter(|number| *number >= MIN);
    let number = number.and_then(|number| number.try_into().ok());
    number.ok_or_else(|| format!("expected a whole number of at least {MIN}, without a unit"))
}

/// In ms since 1970. The offset is required, because the server's time zone may not be the operator's.
pub(crate) fn time(text: &str) -> Result<u64, &'static str> {
    let why = "expected a time with a numeric offset or UTC, such as 2025-01-31T12:00:00Z or \
               \"2025-01-31 13:00 +0100\"";
    let text = unwrap(text).split_whitespace().collect::<Vec<_>>().join(" ");
    let numeric = text.replace("UTC", "+00").replace("GMT", "+00").replace('Z', "+00");
    let custom = |layout: &&str| {
        let layout = layout.replace("CLOCK", CLOCK).replace("OFFSET", OFFSET).replace("DAY", DAY);
        OffsetDateTime::parse(&numeric, &parse_owned::<2>(&layout).ok()?).ok()
    };
    let time =
        OffsetDateTime::parse(&text, &Rfc3339).ok().or_else(|| LAYOUTS.iter().find_map(custom));
    // That standard also has names of zones, such as CST, which mean different ones around the world.
    let ends_with_offset =
        text.ends_with(|last: char| last.is_ascii_digit()) || text.ends_with("GMT");
    let email = || OffsetDateTime::parse(&text, &Rfc2822).ok().filter(|_| ends_with_offset);
    let time = time.or_else(email).ok_or(why)?;
    Ok((time.unix_timestamp_nanos() / 1_000_000).try_into().unwrap_or(0))
}

pub(crate) fn network(text: &str) -> Result<IpNet, &'static str> {
    let text = unwrap(text);
    let single = || text.parse().ok().map(|address: IpAddr| address.to_canonical().into());
    let why = "expected an IP address or a network, such as 10.0.0.0/16";
    text.parse().ok().or_else(single).ok_or(why)
}

#[cfg(test)]
mod tests {
    use super::time;

    #[test]
    fn a_time_is_read_as_date_git_and_psql_write_it() {
        for text in [
            "2025-01-03T12:00:00Z",
            "2025-01-03T12:00Z",
            "2025-01-03T13:00+01:00",
            "2025-01-03T13:00:00+0100",
            "2025-01-03T17:30:00,000000000+05:30",
            "2025-01-03 11:30:00 -0030",
            "2025-01-03 12:00:00.000123+00",
            "2025-01-03 12:00:00 UTC",
            "Fri Jan  3 12:00:00 UTC 2025",
            "Fri Jan  3 12:00:00 PM UTC 2025",
            "Fri Jan 3 13:00:00 2025 +0100",
            "Fri, 03 Jan 2025 13:00:00 +0100",
            "Fri, 03 Jan 2025 12:00:00 GMT",
        ] {
            assert_eq!(time(text), Ok(1_735_905_600_000), "{text}");
        }
    }

    #[test]
    fn an_ambiguous_time_is_refused() {
        for text in [
            "2025-01-03",
            "2025-01-03T12:00:00",
            "Fri Jan  3 12:00:00 CST 2025",
            "Fri, 03 Jan 2025 12:00:00 CST",
            "03/01/2025 12:00 +0100",
            "1735905600",
        ] {
            assert!(time(text).is_err(), "{text}");
        }
    }
}
