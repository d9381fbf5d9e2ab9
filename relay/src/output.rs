//! What an operator reads. Users choose names and actions, which must not add lines, control a
//! terminal or reverse the text after them.

use std::io::{self, IsTerminal as _, Write};

use tracing::Level;

use crate::options::{LogFormat, Options};

/// Escapes control characters, line separators and direction marks. The escapes are those of JSON,
/// so a JSON string keeps its value.
pub(crate) fn escaped(text: &str) -> String {
    let escape = |it: char| match it {
        '\0'..='\x1f'
        | '\x7f'..='\u{9f}'
        | '\u{61c}'
        | '\u{200e}'
        | '\u{200f}'
        | '\u{2028}'..='\u{202e}'
        | '\u{2066}'..='\u{2069}' => format!("\\u{:04x}", u32::from(it)),
        _ => it.into(),
    };
    text.chars().map(escape).collect()
}

/// Has everything that happens written to the standard error output.
pub(crate) fn log_to_stderr(options: &Options) {
    let log = tracing_subscriber::fmt()
        .with_max_level(if options.quiet { Level::WARN } else { Level::INFO })
        .with_target(false)
        .with_ansi(io::stderr().is_terminal())
        // Reporting that the log cannot be written, on a full disk, would panic.
        .log_internal_errors(false)
        .with_writer(|| Lines);
    match options.log_format {
        LogFormat::Text => log.init(),
        LogFormat::Json => log.json().flatten_event(true).init(),
    }
}

/// Writes each event, which the formatter passes in one call, as one line.
struct Lines;

impl Write for Lines {
    fn write(&mut self, event: &[u8]) -> io::Result<usize> {
        let text = String::from_utf8_lossy(event.strip_suffix(b"\n").unwrap_or(event));
        // The formatter has escaped each ESC in messages and strings. The rest are its colours.
        let line = text.split('\x1b').map(escaped).collect::<Vec<_>>().join("\x1b") + "\n";
        io::stderr().write_all(line.as_bytes()).map(|()| event.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
