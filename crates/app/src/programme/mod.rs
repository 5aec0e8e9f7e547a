//! Village disclosures, and the sentences of the year's report.

pub mod disclosure;
pub mod narrative;
pub mod report;
