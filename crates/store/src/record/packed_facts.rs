//! Compresses the facts of an archived entry (docs/formats/packed-facts.md). The seal covers the unpacked text.

use crate::{FromRow, Result, RowReader};
use civic::hex::{decode_hex_exact, encode_hex};
use flate2::{Compress, Compression, Decompress, FlushCompress, FlushDecompress, Status};

/// Part of the stored format: old entries cannot be read with any other bytes.
const DICTIONARY: &[u8] = include_bytes!("packed_facts.dict");
const DIGEST_PREFIX: &str = "sha256:";
const DIGEST_MARK: char = '^';
/// Longer facts stay plain, so that a damaged row cannot ask for more memory.
const TEXT_BYTES_MAX: usize = 16 * 1024;

/// Returns the values of the columns `facts` and `packed_facts`. Text that would not come back exactly stays plain.
pub(crate) fn pack_facts(facts: String) -> (String, Option<Vec<u8>>) {
    let packed = compress_facts(&facts)
        .filter(|bytes| bytes.len() < facts.len() && decompress_facts(bytes).as_ref() == Some(&facts));
    (if packed.is_some() { String::new() } else { facts }, packed)
}

/// Reads the column `packed_facts`, given that row's column `facts`.
pub(super) fn read_packed_facts(row: &mut RowReader<'_>, plain: String) -> Result<String> {
    let Some(packed) = row.get::<Option<Vec<u8>>>()? else { return Ok(plain) };
    decompress_facts(&packed).filter(|_| plain.is_empty()).ok_or_else(|| row.corrupt_error_at_last_column())
}

/// The columns `facts` and `packed_facts`.
pub(crate) struct FactsRow(pub String);

impl FromRow for FactsRow {
    const TABLE: &'static str = "attic_entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let plain = row.get()?;
        read_packed_facts(row, plain).map(Self)
    }
}

fn compress_facts(facts: &str) -> Option<Vec<u8>> {
    let mut parts = facts.split(DIGEST_PREFIX);
    let (mut text, mut digests) = (parts.next()?.to_owned(), Vec::<[u8; 32]>::new());
    for part in parts {
        let (digest, rest) = part.split_at_checked(64)?;
        digests.push(decode_hex_exact(digest)?);
        text.push(DIGEST_MARK);
        text.push_str(rest);
    }
    let (mut deflate, mut packed) = (Compress::new(Compression::best(), false), Vec::with_capacity(facts.len()));
    deflate.set_dictionary(DICTIONARY).ok()?;
    deflate.compress_vec(text.as_bytes(), &mut packed, FlushCompress::Finish).ok()?;
    packed.extend(digests.as_flattened());
    Some(packed)
}

fn decompress_facts(packed: &[u8]) -> Option<String> {
    let (mut inflate, mut text) = (Decompress::new(false), Vec::with_capacity(TEXT_BYTES_MAX));
    inflate.set_dictionary(DICTIONARY).ok()?;
    inflate
        .decompress_vec(packed, &mut text, FlushDecompress::Finish)
        .ok()
        .filter(|status| *status == Status::StreamEnd)?;
    let mut digests = packed.get(usize::try_from(inflate.total_in()).ok()?..)?;
    let mut parts = std::str::from_utf8(&text).ok()?.split(DIGEST_MARK);
    let mut facts = parts.next()?.to_owned();
    for part in parts {
        facts.extend([DIGEST_PREFIX, &encode_hex(digests.split_off(..32)?), part]);
    }
    digests.is_empty().then_some(facts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use sha2::{Digest, Sha256};

    #[test]
    fn the_dictionary_is_frozen_and_what_zlib_packed_with_it_reads() {
        assert_eq!(
            encode_hex(&Sha256::digest(DICTIONARY)),
            "1748c5b787099a2cf88fd66ddca0ca07b01ec9fcc71a17fdfde729e6ed81f9bc"
        );
        let packed = [&decode_hex_exact::<8>("ab2635d343350200").unwrap()[..], &[0xab; 32]].concat();
        let facts = format!(r#"{{"state":"raised","via":"site","what":"sha256:{}","who":"named"}}"#, "ab".repeat(32));
        assert_eq!(decompress_facts(&packed).unwrap(), facts);
        assert!(pack_facts(facts).1.unwrap().len() < 50);
        assert!((0..packed.len()).all(|end| decompress_facts(&packed[..end]).is_none()));
        assert_eq!(decompress_facts(&[packed, vec![0]].concat()), None);
    }

    proptest::proptest! {
        #[test]
        fn any_text_comes_back(facts in "(sha256:[0-9a-f]{64}|sha256:[0-9A-F路]{63,65}|\\^|路灯不亮|:null,|a{9000}){0,5}") {
            let (plain, packed) = pack_facts(facts.clone());
            assert_eq!(packed.map_or(plain, |bytes| decompress_facts(&bytes).unwrap()), facts);
        }
    }
}
