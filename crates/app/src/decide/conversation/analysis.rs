//! This module parses the output of `count opinion` into opinion groups and their representative statements.

use crate::{Error, Result};
use serde::Deserialize;

/// The parts of the `count opinion` output that the page shows (docs/formats/opinion.md).
#[derive(Clone, Debug, Default, Deserialize)]
pub struct OpinionAnalysis {
    #[serde(default)]
    pub groups: Vec<OpinionGroup>,
    #[serde(default)]
    pub common_ground: Vec<StatementRef>,
    #[serde(default)]
    pub common_rejection: Vec<StatementRef>,
    #[serde(default)]
    pub divisive: Vec<StatementRef>,
    #[serde(default)]
    pub representative: Vec<RepresentativeStatement>,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
#[serde(untagged)]
pub enum OpinionGroupLabel {
    Number(i64),
    Word(String),
}

impl std::fmt::Display for OpinionGroupLabel {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Number(n) => n.fmt(f),
            Self::Word(word) => word.fmt(f),
        }
    }
}

/// A group of participants with similar answers.
#[derive(Clone, Debug, Deserialize)]
pub struct OpinionGroup {
    pub id: OpinionGroupLabel,
    pub size: i64,
}

/// Refers to a statement by its position.
#[derive(Clone, Debug, Deserialize)]
pub struct StatementRef {
    pub statement: i64,
}

/// A statement that a group agrees or disagrees with more than others do.
#[derive(Clone, Debug, Deserialize)]
pub struct RepresentativeStatement {
    pub group: OpinionGroupLabel,
    pub statement: i64,
    pub direction: String,
}

pub fn parse_analysis(result: &str) -> Result<OpinionAnalysis> {
    serde_json::from_str(result).map_err(|error| Error::Internal(error.to_string()))
}
