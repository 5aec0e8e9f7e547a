//! How each pasted question was read, and what the host chose instead.

use crate::questionnaire::QuestionKind;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

civic::str_enum! {
    #[derive(Serialize, Deserialize)]
    pub enum PastedType = "pasted-type" {
        One = "one",
        Several = "several",
        Scale = "scale",
        /// A scale for each row.
        Table = "table",
        Number = "number",
        Words = "words",
        Note = "note",
        Omitted = "omitted",
    }
}

impl PastedType {
    pub(super) fn from_tag(tag: &str) -> Option<Self> {
        Some(match tag {
            "" => return None,
            "单选题" | "下拉题" | "判断题" => Self::One,
            "多选题" => Self::Several,
            "量表题" => Self::Scale,
            "矩阵量表题" | "矩阵单选题" | "矩阵题" => Self::Table,
            "数字题" => Self::Number,
            "填空题" | "简答题" | "问答题" | "单行文本题" | "多行文本题" => Self::Words,
            "段落说明" => Self::Note,
            _ => Self::Omitted,
        })
    }

    pub(super) const fn to_question_kind(self) -> QuestionKind {
        match self {
            Self::One => QuestionKind::One,
            Self::Several => QuestionKind::Several,
            Self::Scale | Self::Table => QuestionKind::Scale,
            Self::Number => QuestionKind::Number,
            Self::Words => QuestionKind::Words,
            Self::Note | Self::Omitted => QuestionKind::Note,
        }
    }
}

/// The target of a jump that ends the questionnaire.
pub const END_KEY: &str = "end";

/// A host's choices for one question. `None` leaves it to the text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Correction {
    pub kind: Option<PastedType>,
    pub ticks_max: Option<usize>,
    /// From an option's name to a later question's key.
    pub jumps: Option<BTreeMap<String, String>>,
    /// The host says that it asks nothing about a person. A second reader must agree.
    pub is_kept: bool,
}

/// By the question's key.
pub type Corrections = BTreeMap<String, Correction>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub key: String,
    pub label: String,
    pub kind: PastedType,
    pub ticks_max: Option<usize>,
    /// Neither the text nor the host has named its type. A plain list of options is no guess: it is a single choice.
    /// A list is not plain if it holds brackets, an arrow or tabs that were not understood, or if it is to be ranked.
    pub is_guessed: bool,
    /// Names and labels.
    pub options: Vec<(String, String)>,
    pub jumps: BTreeMap<String, String>,
    pub has_unread_jump: bool,
    /// The check stopped it, perhaps wrongly.
    pub may_be_kept: bool,
}
