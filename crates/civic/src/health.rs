//! The list of health that `doctor`, the operator's page, the desk and the metrics share.

use crate::rules::BilingualText;
use crate::str_enum;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

str_enum! {
    #[derive(Serialize, Deserialize)]
    pub enum Severity = "health-grade" {
        Good = "good",
        /// The installation still runs.
        Look = "look",
        Wrong = "wrong",
    }
}

str_enum! {
    /// Its English label is the released name in the output of `doctor`.
    #[derive(Serialize, Deserialize)]
    pub enum Check = "health-check" {
        Address = "address",
        Backup = "backup",
        BackupKey = "backup_key",
        BaseUrl = "base_url",
        BehindProxy = "behind_proxy",
        Calendar = "calendar",
        Carrier = "carrier",
        Clock = "clock",
        Closing = "closing",
        Copies = "copies",
        County = "county",
        DataRegion = "data_region",
        Database = "database",
        Disk = "disk",
        FolderOfData = "folder_of_data",
        Fonts = "fonts",
        Functions = "functions",
        IdentityProvider = "identity_provider",
        Jobs = "jobs",
        Keys = "keys",
        Listen = "listen",
        Log = "log",
        Messages = "messages",
        Mirror = "mirror",
        Nightly = "nightly",
        Node = "node",
        Open311 = "open311",
        Owner = "owner",
        Posts = "posts",
        Privacy = "privacy",
        Record = "record",
        Restore = "restore",
        RulePacks = "rule_packs",
        Schema = "schema",
        SecondFactor = "second_factor",
        Secret = "secret",
        Server = "server",
        Speech = "speech",
        Standby = "standby",
        Wechat = "wechat",
        Witness = "witness",
        Worker = "worker",
    }
}

pub trait ToBilingualText {
    fn to_bilingual_text(&self) -> BilingualText;
}

/// Names, numbers, commands and the errors of other programs read the same in both languages.
impl<T: std::fmt::Display> ToBilingualText for T {
    fn to_bilingual_text(&self) -> BilingualText {
        BilingualText { zh: self.to_string(), en: self.to_string() }
    }
}

impl ToBilingualText for BilingualText {
    fn to_bilingual_text(&self) -> BilingualText {
        self.clone()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub check: Check,
    pub grade: Severity,
    pub found: BilingualText,
    /// Empty if nothing needs doing.
    pub advice: BilingualText,
    /// `None` if it concerns the whole installation.
    #[serde(skip)]
    pub county: Option<crate::id::CountyId>,
}

impl Finding {
    /// Whether somebody must be told. Every fault is a duty, and so is a disk that fills, while there is time to act.
    pub fn is_duty(&self) -> bool {
        self.grade == Severity::Wrong || (self.check == Check::Disk && self.grade == Severity::Look)
    }

    /// It stays on the county's desk, but wakes nobody.
    pub fn lacks_second_place(&self) -> bool {
        self.check == Check::Mirror && self.grade == Severity::Look
    }
}

/// Where the next slice of `verify` begins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerifyCursor {
    pub seq: i64,
    /// The last verified id of each noun.
    pub rows: BTreeMap<String, [u8; 16]>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HealthReport {
    /// In milliseconds.
    pub checked_at: i64,
    pub findings: Vec<Finding>,
    pub cursor: VerifyCursor,
}
