//! A user's public profile on its way from the relay to the judge.
//!
//! The messages of frame version 3 have no field for it, so the profile travels inside the
//! claims, as `"name": [id, profile]`. No app has that key there, because relays have always taken it
//! out. The id and the profile each get a line, so that the core finds them without a JSON parser. No
//! claim can imitate that: relays write claims without line breaks.

/// The parts of a profile, each as JSON without line breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Profile<'a> {
    /// Its `id`, which the log keeps.
    pub id: &'a str,
    /// All of it.
    pub json: &'a str,
}

impl<'a> Profile<'a> {
    /// The profile in a guest's claims, if it has one.
    pub fn read(claims: &'a str) -> Option<Self> {
        let mut lines = claims.split('\n');
        Some(Self { id: lines.nth(1)?, json: lines.nth(1)? })
    }

    /// Adds this profile to claims, which are a JSON object with at least one key.
    pub fn add_to(self, claims: &str) -> String {
        let Self { id, json } = self;
        format!("{{\"name\":[\n{id}\n,\n{json}\n],{}", &claims[1..])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_added_profile_is_found() {
        let claims = r#"{"sub":"a\nb\nc\nd","profile":{"id":"7"}}"#;
        let profile = Profile { id: r#""8""#, json: r#"{"id":"8"}"# };
        assert_eq!(Profile::read(claims), None);
        assert_eq!(Profile::read(&profile.add_to(claims)), Some(profile));
    }
}
