//! What PostgreSQL's errors mean for a log.

use std::error::Error as _;

use postgres::Error;
use postgres::error::SqlState;

use super::tls::ADVICE;
use crate::log::sql::Problem;

/// The driver tells an error's kind only in its text.
pub(super) fn is_tls(error: &Error) -> bool {
    error.to_string().contains("TLS")
}

/// An error with its cause. The driver's own text only names the kind.
pub(super) fn describe(error: &Error) -> String {
    match (error.as_db_error(), error.source()) {
        (Some(why), _) => why.message().into(),
        (None, Some(cause)) if is_tls(error) => format!("{error}: {cause}. {ADVICE}"),
        (None, Some(cause)) => format!("{error}: {cause}"),
        (None, None) => error.to_string(),
    }
}

impl From<Error> for Problem {
    fn from(error: Error) -> Self {
        let what = describe(&error);
        let Some(code) = error.code() else { return Self::Unknown(what) };
        match (code, &code.code()[..2]) {
            (&SqlState::DISK_FULL, _) => Self::Full,
            // The database is restarting, read-only or overloaded, or two transactions conflict.
            (_, "08" | "25" | "40" | "53" | "55" | "57") => Self::Unknown(what),
            // A duplicate key, somebody else's tables, damaged pages.
            (_, "23" | "XX") | (&SqlState::UNDEFINED_COLUMN, _) => Self::Damaged(what),
            _ => Self::Failed(what),
        }
    }
}
