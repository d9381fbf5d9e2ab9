//! Tests of tokens: who may enter a room, and what for.
#![allow(missing_docs)]

mod common;

use std::path::PathBuf;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use conflux::raft::Blob;
use conflux::room::{FromRelay, Position, ToGuest, ToKeeper, ToRelay};
use ed25519_dalek::pkcs8::EncodePublicKey as _;
use ed25519_dalek::pkcs8::spki::der::pem::LineEnding;
use ed25519_dalek::{Signer as _, SigningKey};
use hmac::{Hmac, KeyInit as _, Mac as _};
use serde_json::{Value, json};
use sha2::Sha256;

use self::common::Relay;
use self::common::guest::{Guest, Heard};

const SECRET: &[u8] = b"a secret of more than 32 bytes, for tests";

/// Now and so many seconds, as claims say it.
fn after(seconds: f64) -> f64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("a clock");
    now.as_secs_f64() + seconds
}

fn hs256(secret: &[u8], message: &[u8]) -> Vec<u8> {
    let hmac = Hmac::<Sha256>::new_from_slice(secret).expect("any length");
    hmac.chain_update(message).finalize().into_bytes().to_vec()
}

/// A token that names this algorithm and is signed by `sign`.
fn signed(algorithm: &str, claims: &Value, sign: impl Fn(&[u8]) -> Vec<u8>) -> String {
    let header = json!({"alg": algorithm, "typ": "JWT"});
    let [header, claims] = [&header, claims].map(|it| URL_SAFE_NO_PAD.encode(it.to_string()));
    let signature = URL_SAFE_NO_PAD.encode(sign(format!("{header}.{claims}").as_bytes()));
    format!("{header}.{claims}.{signature}")
}

fn claims(role: &str) -> Value {
    json!({"room": "r", "sub": "user", "role": role, "exp": after(60.0)})
}

fn token(claims: &Value) -> String {
    signed("HS256", claims, |message| hs256(SECRET, message))
}

/// A file with a key, in a folder that exists as long as the value.
fn file(text: &[u8]) -> (tempfile::TempDir, PathBuf) {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("key");
    std::fs::write(&path, text).expect("written");
    (folder, path)
}

const PAGES_JUDGE: &[&str] = &["--judges", "all"];

fn start(key: &[u8], more: &[&str]) -> Relay {
    let (_folder, path) = file(key);
    let args = ["--memory", "--auth-key", path.to_str().expect("text")];
    Relay::start(&[&args, more].concat())
}

async fn join(relay: &Relay, name: &str, claims: &Value) -> Guest {
    let mut guest = Guest::connect_token(relay, "r", name, &token(claims)).await;
    guest.enter(Position::default()).await;
    guest.say_fit().await;
    guest
}

async fn assert_refused(relay: &Relay, token: &str, code: u16, why: &str) {
    let (got, reason) = Guest::connect_token(relay, "r", "a", token).await.closed().await;
    assert!(got == code && reason.contains(why), "{got} {reason} instead of {code} {why}: {token}");
}

#[tokio::test]
async fn only_good_tokens_open_a_room() {
    let relay = start(&[SECRET, b"\n"].concat(), PAGES_JUDGE);
    join(&relay, "a", &claims("write")).await;
    let (code, reason) = Guest::connect(&relay, "r", "a").await.closed().await;
    assert!(code == 4401 && reason.contains("`token`"), "{code} {reason}");
    let with = |name: &str, value: Value| {
        let mut claims = claims("write");
        claims[name] = value;
        token(&claims)
    };
    assert_refused(&relay, "nonsense", 4401, "is invalid").await;
    assert_refused(&relay, &with("exp", json!(after(-61.0))), 4419, "expired").await;
    assert_refused(&relay, &with("exp", Value::Null), 4401, "is invalid").await;
    assert_refused(&relay, &with("nbf", json!(after(90.0))), 4401, "is invalid").await;
    assert_refused(&relay, &with("room", json!("other")), 4403, "`room`").await;
    assert_refused(&relay, &with("room", Value::Null), 4403, "`room`").await;
    assert_refused(&relay, &with("role", json!("admin")), 4401, "`role`").await;
    assert_refused(&relay, &with("sub", json!("")), 4401, "`sub`").await;
    let forged = signed("HS256", &claims("write"), |message| hs256(b"another secret", message));
    assert_refused(&relay, &forged, 4401, "is invalid").await;
}

#[tokio::test]
async fn a_token_is_good_although_clocks_differ_and_a_name_was_cut_in_the_middle_of_an_emoji() {
    let relay = start(SECRET, PAGES_JUDGE);
    let mut claims = claims("write");
    claims["nbf"] = json!(after(0.3));
    claims["exp"] = json!(after(-0.3));
    claims["name"] = json!("HALF");
    let text = claims.to_string().replace("HALF", "Zoë \\ud83d");
    let header = URL_SAFE_NO_PAD.encode("{\"alg\":\"HS256\"}");
    let message = format!("{header}.{}", URL_SAFE_NO_PAD.encode(text));
    let signature = URL_SAFE_NO_PAD.encode(hs256(SECRET, message.as_bytes()));
    let mut judge = join(&relay, "a", &self::claims("write")).await;
    judge.until(|it| it.judging == it.connection).await;
    let mut guest = Guest::connect_token(&relay, "r", "b", &format!("{message}.{signature}")).await;
    guest.enter(Position::default()).await;
    guest.send(0, judge.id, &"hello").await;
    let Heard::Relay(FromRelay::Guest { name, .. }) = judge.next().await else {
        panic!("who is it?")
    };
    assert_eq!(name, Blob::from("Zoë \u{fffd}"));
}

#[tokio::test]
async fn a_token_cannot_choose_another_algorithm() {
    let pair = SigningKey::from_bytes(&[7; 32]);
    let pem = pair.verifying_key().to_public_key_pem(LineEnding::LF).expect("text");
    let public = start(pem.as_bytes(), &[]);
    let secret = start(SECRET, &[]);
    let claims = claims("write");
    let eddsa = signed("EdDSA", &claims, |message| pair.sign(message).to_bytes().to_vec());
    let ed25519 = signed("Ed25519", &claims, |message| pair.sign(message).to_bytes().to_vec());
    for good in [&eddsa, &ed25519] {
        let mut good = Guest::connect_token(&public, "r", "a", good).await;
        good.enter(Position::default()).await;
    }
    assert_refused(&secret, &eddsa, 4401, "is invalid").await;
    for algorithm in ["none", "None", "HS256", "HS512", "RS256", "ES256", "EdDSA", "Ed25519"] {
        // Everybody knows the public key, so nobody may use it as a secret.
        for key in [pem.as_bytes(), pem.trim().as_bytes(), pair.verifying_key().as_bytes()] {
            let forged = signed(algorithm, &claims, |message| hs256(key, message));
            assert_refused(&public, &forged, 4401, "is invalid").await;
        }
        let unsigned = signed(algorithm, &claims, |_| Vec::new());
        assert_refused(&public, &unsigned, 4401, "is invalid").await;
        assert_refused(&secret, &unsigned, 4401, "is invalid").await;
        if algorithm != "HS256" {
            let other = signed(algorithm, &claims, |message| hs256(SECRET, message));
            assert_refused(&secret, &other, 4401, "is invalid").await;
        }
    }
}

#[tokio::test]
async fn a_page_of_another_origin_learns_why_it_may_not_enter() {
    let relay = Relay::start(&["--memory"]);
    let socket = relay.try_join("room=r", Some("https://evil.example")).await;
    let (code, reason) = common::next(&mut socket.expect("a socket")).await.expect_err("closed");
    assert!(code == 4403 && reason.contains("--allow-origin"), "{code} {reason}");
}

#[tokio::test]
async fn a_guest_with_the_role_read_gets_everything_and_changes_nothing() {
    let relay = start(SECRET, PAGES_JUDGE);
    let mut reader = join(&relay, "a", &claims("read")).await;
    let mut writer = join(&relay, "b", &claims("write")).await;
    writer.until(|it| it.judging == it.connection).await;
    writer.append(&["one"]).await;
    reader.until(|it| it.entries.len() == 1).await;
    assert!(!reader.may_write && writer.may_write);
    reader.send(writer.id, writer.id, &"lost").await;
    let entries = vec![Blob::from("lost")];
    reader.say(ToRelay::Keeper(ToKeeper::Propose { prev: reader.end, entries })).await;
    // The relay has handled both when it answers what was sent behind them.
    reader.say(ToRelay::Keeper(ToKeeper::Confirm { number: 1 })).await;
    let end = reader.end;
    let confirmed = FromRelay::Keeper(ToGuest::Confirmed { number: 1, end });
    assert_eq!(reader.next().await, Heard::Relay(confirmed));
    writer.say(ToRelay::Keeper(ToKeeper::Confirm { number: 2 })).await;
    let confirmed = FromRelay::Keeper(ToGuest::Confirmed { number: 2, end });
    assert_eq!(writer.next().await, Heard::Relay(confirmed), "the reader's frame did not arrive");
}

#[tokio::test]
async fn by_default_only_the_role_judge_judges() {
    let relay = start(SECRET, &[]);
    let mut writer = join(&relay, "a", &claims("write")).await;
    let mut judge = join(&relay, "b", &claims("judge")).await;
    judge.until(|it| it.judging == it.connection).await;
    writer.until(|it| it.judging == judge.connection).await;
    drop(judge);
    writer.until(|it| it.judge.1.is_none()).await;
}

#[tokio::test]
async fn the_judge_learns_the_name_and_the_other_claims_of_a_guest() {
    let relay = start(SECRET, PAGES_JUDGE);
    let mut judge = join(&relay, "a", &claims("write")).await;
    judge.until(|it| it.judging == it.connection).await;
    let mut claims = claims("write");
    claims["name"] = json!("Zoë");
    claims["team"] = json!({"id": 7});
    let mut guest = join(&relay, "a", &claims).await;
    assert_eq!(guest.id, judge.id, "the same secret and subject");
    judge = guest;
    claims["sub"] = json!("somebody else");
    guest = join(&relay, "a", &claims).await;
    assert_ne!(guest.id, judge.id);
    judge.until(|it| it.judging == it.connection).await;
    guest.send(0, judge.id, &"hello").await;
    let Heard::Relay(FromRelay::Guest { id, name, claims }) = judge.next().await else {
        panic!("who is it?")
    };
    assert_eq!((id, name), (guest.id, Blob::from("Zoë")));
    assert_eq!(claims, Blob::from("{\"sub\":\"somebody else\",\"team\":{\"id\":7}}"));
}

#[tokio::test]
async fn nodes_of_clusters_have_no_tokens_and_need_an_option() {
    let query = "room=r&id=a";
    let refused = start(SECRET, &[]).try_join(query, None).await;
    assert!(refused.expect_err("no token").to_string().contains("403"));
    assert!(start(SECRET, &["--allow-clusters"]).try_join(query, None).await.is_ok());
}

#[tokio::test]
async fn a_judge_whose_token_expires_is_replaced_before_its_socket_closes() {
    let relay = start(SECRET, &["--leeway", "0", "--judges", "all"]);
    let mut short = claims("write");
    short["exp"] = json!(after(5.0));
    let mut judge = join(&relay, "a", &short).await;
    judge.until(|it| it.judging == it.connection).await;
    let mut next = join(&relay, "b", &claims("write")).await;
    judge.propose(&["one"]).await;
    let (code, reason) = judge.closed().await;
    assert!(code == 4419 && reason.contains("new one"), "{code} {reason}");
    next.until(|it| it.judging == it.connection).await;
    next.append(&["two"]).await;
    assert_eq!(next.texts(), ["one", "two"]);
    let mut last = claims("write");
    last["exp"] = json!(after(5.0));
    let mut last = join(&relay, "c", &last).await;
    assert_eq!(last.closed().await.0, 4419, "a guest that does not judge");
}

#[test]
fn the_relay_does_not_start_with_a_key_that_it_cannot_use() {
    let rsa =
        "-----BEGIN PUBLIC KEY-----\nMDwwDQYJKoZIhvcNAQEBBQADKwAwKAIhAL\n-----END PUBLIC KEY-----";
    let (_folder, short) = file(b"too short");
    let (_folder_too, rsa) = file(rsa.as_bytes());
    let text = |path: &PathBuf| path.to_str().expect("text").to_string();
    for (args, why) in [
        (vec!["--auth-key".into(), text(&short)], "32 bytes"),
        (vec!["--auth-key".into(), text(&rsa)], "Ed25519"),
        (vec!["--auth-key".into(), "/nowhere".into()], "/nowhere"),
        (vec!["--judges".into(), "role".into()], "--auth-key"),
    ] {
        let mut relay = Command::new(env!("CARGO_BIN_EXE_conflux-relay"));
        let output = relay.args(["--port", "0"]).args(args).output().expect("it runs");
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(!output.status.success() && said.contains(why), "{said}");
    }
}
