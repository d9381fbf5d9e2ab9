//! From which pages a request may come.

use std::net::IpAddr;
use std::str::FromStr;

use axum::http::{HeaderMap, header};
use url::{Position, Url};

use crate::input;

/// The origins that one value of `--allow-origin` stands for, as browsers send them.
#[derive(Clone, Debug)]
pub(crate) struct Allowed(Vec<String>);

impl FromStr for Allowed {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        // A quoted list is split at its commas first.
        let text = input::unwrap(text).trim_matches(['"', '\'']);
        if text.is_empty() {
            return Ok(Self(Vec::new()));
        }
        if ["*", "null", "file://"].contains(&text) {
            return Ok(Self(vec![text.into()]));
        }
        if text.contains(['*', ';']) || text.contains(char::is_whitespace) {
            return Err("list each origin in full, separated by commas".into());
        }
        let host = text.split('/').next().unwrap_or_default();
        let has_own_port = host.contains(':') && !host.ends_with(":443");
        // A public site without a scheme does not also mean its unencrypted twin.
        let schemes: &[_] = match text.contains("://") {
            true => &[""],
            false if host.ends_with(':') || ["http", "https"].contains(&host) => {
                return Err("expected :// after the scheme".into());
            }
            false if is_local_name(host) || has_own_port => &["http://", "https://"],
            false => &["https://"],
        };
        let parse = |scheme| match Url::parse(&format!("{scheme}{text}")) {
            Ok(url) if matches!(url.scheme(), "ws" | "wss") => {
                Err("expected the page's origin (https://…), not the relay's URL".into())
            }
            // `Url::origin` knows no schemes of apps, such as `capacitor:`.
            Ok(url) => Ok(format!(
                "{}://{}",
                url.scheme(),
                &url[Position::BeforeHost..Position::AfterPort]
            )),
            Err(why) => Err(format!("{why}: expected an origin such as https://example.org")),
        };
        schemes.iter().map(parse).collect::<Result<_, _>>().map(Self)
    }
}

/// Clients other than browsers may send capitals, a default port or a trailing slash.
fn is_same(allowed: &str, sent: &str) -> bool {
    allowed == sent || Url::parse(sent).is_ok_and(|sent| Url::parse(allowed) == Ok(sent))
}

fn allows(allowed: &[Allowed], matches: impl Fn(&str) -> bool) -> bool {
    allowed.iter().flat_map(|it| &it.0).any(|origin| origin == "*" || matches(origin))
}

/// Checks the page from which a connection comes: it must be served by the relay itself or have an
/// allowed origin. Programs that are not browsers send no origin and may connect. Without this
/// check any page that a user visits could join the user's rooms.
pub(crate) fn check_origin(headers: &HeaderMap, allowed: &[Allowed]) -> Result<(), String> {
    let Some(origin) = headers.get(header::ORIGIN) else { return Ok(()) };
    let origin = origin.to_str().map_err(|_| "that is not ASCII".to_string())?;
    // An attacker can make a host name of his own resolve to this machine (DNS rebinding), so only
    // addresses and `localhost` count as the relay's own; other names need `--allow-origin`.
    let own = headers.get(header::HOST).and_then(|host| host.to_str().ok());
    let own = own.filter(|host| is_local_name(host));
    let is_own = origin.split_once("://").is_some_and(|(_, host)| Some(host) == own);
    if is_own || allows(allowed, |it| is_same(it, origin)) {
        Ok(())
    } else {
        Err(origin.to_string())
    }
}

/// Checks the name under which a program asks a relay that needs no tokens. A page whose own name leads to this
/// machine (see above) sends no origin when it only reads, and must not read rooms.
pub(crate) fn check_host(headers: &HeaderMap, allowed: &[Allowed]) -> Result<(), String> {
    let host = headers.get(header::HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
    let is_its = |origin: &str| {
        let scheme = origin.split(':').next().unwrap_or_default();
        is_same(origin, &format!("{scheme}://{host}"))
    };
    if is_local_name(host) || allows(allowed, is_its) { Ok(()) } else { Err(host.into()) }
}

/// Whether a host, with or without a port, is an IP address or `localhost`.
fn is_local_name(host: &str) -> bool {
    let name = match host.rsplit_once(':') {
        Some((name, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => name,
        _ => host,
    };
    let name = name.trim_start_matches('[').trim_end_matches(']');
    name.eq_ignore_ascii_case("localhost") || name.parse::<IpAddr>().is_ok()
}
