//! Reads and writes numbers and bytes as postcard does, one at a time and without copies.

use std::ops::Range;

/// A position in bytes. Each method returns `None` if they end too early.
#[derive(Debug)]
pub(super) struct Reader<'a> {
    pub(super) bytes: &'a [u8],
    pub(super) at: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, at: 0 }
    }

    pub(super) fn rest(&self) -> &'a [u8] {
        self.bytes.get(self.at..).unwrap_or_default()
    }

    /// Skips these bytes if they come next.
    pub(super) fn skip(&mut self, expected: &[u8]) -> bool {
        let is_next = self.rest().starts_with(expected);
        self.at += if is_next { expected.len() } else { 0 };
        is_next
    }

    pub(super) fn byte(&mut self) -> Option<u8> {
        let byte = *self.bytes.get(self.at)?;
        self.at += 1;
        Some(byte)
    }

    pub(super) fn number(&mut self) -> Option<u64> {
        let mut number = 0;
        for index in 0..10 {
            let byte = self.byte()?;
            number |= u64::from(byte & 127) << (7 * index);
            if byte < 128 {
                return Some(number);
            }
        }
        None
    }

    pub(super) fn length(&mut self) -> Option<usize> {
        self.number()?.try_into().ok()
    }

    /// The range of the next so many bytes.
    pub(super) fn range(&mut self, length: usize) -> Option<Range<usize>> {
        self.rest().get(..length)?;
        self.at += length;
        Some(self.at - length..self.at)
    }

    /// Bytes that follow their length.
    pub(super) fn slice(&mut self) -> Option<&'a [u8]> {
        let length = self.length()?;
        self.bytes.get(self.range(length)?)
    }
}

pub(super) fn write_number(to: &mut Vec<u8>, mut number: u64) {
    while number >= 128 {
        to.push(number as u8 | 128);
        number >>= 7;
    }
    to.push(number as u8);
}

pub(super) fn write_slice(to: &mut Vec<u8>, bytes: &[u8]) {
    write_number(to, bytes.len() as u64);
    to.extend_from_slice(bytes);
}

/// The number whose digits are a 1 and then these, if they are lowercase and it is not too large.
pub(super) fn from_digits(digits: &[u8], radix: u32) -> Option<u64> {
    let mut number = 1_u64;
    for &digit in digits {
        let value = match digit {
            b'0'..=b'9' => digit - b'0',
            b'a'..=b'z' if radix == 36 => digit - b'a' + 10,
            _ => return None,
        };
        // A checked multiplication takes 128 bits, which WebAssembly has to emulate.
        if number >= 1 << 58 {
            return None;
        }
        number = number * u64::from(radix) + u64::from(value);
    }
    Some(number)
}

/// The inverse of [`from_digits`].
pub(super) fn write_digits(to: &mut Vec<u8>, number: u64, radix: u32) {
    let radix = u64::from(radix);
    if number >= radix {
        write_digits(to, number / radix, radix as u32);
        let value = (number % radix) as u8;
        to.push(if value < 10 { b'0' + value } else { b'a' + value - 10 });
    }
}
