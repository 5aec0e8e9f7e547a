//! Value types that know no domain rule: ids, days, money and typed text.
//! Pure. Other crates use them through `civic`.

pub mod hex;
pub mod id;
pub mod money;
pub mod text;
pub mod time;
