//! Lower-case hexadecimal encoding, as used for digests, tokens and audit log hashes.

pub fn encode_hex(bytes: &[u8]) -> String {
    data_encoding::HEXLOWER.encode(bytes)
}

/// Decodes two digits per byte; `None` for invalid input.
pub fn decode_hex(text: &str) -> Option<Vec<u8>> {
    data_encoding::HEXLOWER_PERMISSIVE.decode(text.as_bytes()).ok()
}

/// Like `decode_hex`, for exactly `N` bytes.
pub fn decode_hex_exact<const N: usize>(text: &str) -> Option<[u8; N]> {
    decode_hex(text)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_are_read_as_they_are_written() {
        let bytes = [0x00, 0x0f, 0xa0, 0xff];
        assert_eq!(encode_hex(&bytes), "000fa0ff");
        assert_eq!(decode_hex("000fa0FF"), Some(bytes.to_vec()));
        assert_eq!(decode_hex_exact("000fa0ff"), Some(bytes));
        assert_eq!(decode_hex_exact::<3>("000fa0ff"), None);
        assert_eq!(decode_hex("+f"), None);
        assert_eq!(
            (decode_hex("0"), decode_hex("0g"), decode_hex("é"), decode_hex("")),
            (None, None, None, Some(Vec::new()))
        );
    }
}
