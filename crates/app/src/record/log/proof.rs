//! Receipts for printed sheets, and the proofs that keep their promise.

use super::{EntryReader, PublicLog};
use crate::{App, Error, Result};
use civic::hex::encode_hex;
use civic::id::{MatterId, MonthEndId};
use civic::record::EntityKind;
use civic::record::ProofRefusal;
use civic::record::given::{AuditEntryVisibility, classify_entry_visibility};
use civic::rules::RuleRef;
use civic::time::Day;
use store::Tx;
use store::people::county::County;
use store::record::entry::{StoredEntry, find_previous_seal};
use store::record::log::{self as rows, SealedValue};
use transparency::Hash;
use transparency::day::{DayTree, Leaf};
use transparency::merkle::Tree;
use transparency::note::Checkpoint;
use transparency::proof::format_proof;
use transparency::proof_file::{PROOF_FORMAT, ProofFile, ProvenEntry, SaltedText};
use transparency::receipt::{Figures, Receipt};
use uuid::Uuid;

#[derive(Clone, Copy, Debug)]
pub enum ProofSubject {
    /// A resolution, a month end, a dossier or an audit bundle, as it stands now.
    Entity(EntityKind, Uuid),
    /// The entry that a receipt names.
    Entry(Day, Hash),
}

pub enum Proof {
    File(ProofFile),
    /// For an entry that is not public, or that another file holds.
    Inclusion(String),
}

type Collected = Vec<(SealedValue, ProvenEntry)>;

fn not_closed() -> Error {
    Error::from_refusals(&[ProofRefusal::NotClosed])
}

fn describe_entry(tx: &mut Tx<'_>, stored: &StoredEntry) -> Result<(SealedValue, ProvenEntry)> {
    let sealed = stored.to_sealed_value().ok_or_else(not_closed)?;
    let entry = serde_json::from_str(&stored.entry.canonical_json()).unwrap_or_default();
    let mut one = ProvenEntry { entry, turn: stored.turn, ..ProvenEntry::default() };
    if stored.has_legacy_seal() {
        one.old_seal = find_previous_seal(tx, sealed.seq)?.map(|before| (sealed.seq, before.to_hex()));
    }
    for (field, text, salt) in stored.load_public_texts(tx)? {
        // A text that was corrected or removed since stays a digest.
        let text = SaltedText { salt: encode_hex(&salt), text };
        if one.matches_text(field, &text) {
            one.texts.insert(field.to_owned(), text);
        }
    }
    Ok((sealed, one))
}

/// The entries of a proof file, as they stood when the first was written. Empty unless that is a public resolution or month end.
fn collect_entries(tx: &mut Tx<'_>, own: &StoredEntry, with_movements: bool) -> Result<Collected> {
    if !matches!(own.entry.noun, EntityKind::Resolution | EntityKind::MonthEnd) {
        return Ok(Vec::new());
    }
    let first = describe_entry(tx, own)?;
    let id = |fact: &str| first.1.word(fact).and_then(|id| id.parse::<Uuid>().ok()).unwrap_or_default();
    let named = if own.entry.noun == EntityKind::Resolution && tx.get(MatterId::from(id("matter")))?.is_public() {
        vec![(EntityKind::Count, id("count")), (EntityKind::Matter, id("matter")), (EntityKind::Place, id("place"))]
    } else if first.1.word("checked_on").is_some() {
        let end = tx.get(MonthEndId::from(own.entry.noun_id))?;
        let movements =
            if with_movements { rows::list_movements_of_month(tx, end.cashbook, end.month)? } else { Vec::new() };
        [(EntityKind::Place, id("village"))]
            .into_iter()
            .chain(movements.into_iter().map(|(id,)| (EntityKind::Movement, id)))
            .collect()
    } else {
        return Ok(Vec::new());
    };
    let is_public = |one: &StoredEntry| classify_entry_visibility(&one.entry) == AuditEntryVisibility::Whole;
    let mut all = vec![first];
    for (noun, id) in named {
        // Entries of one moment are sealed in any order.
        let stored = match rows::find_entry(tx, noun, id, own.seq)?.filter(is_public) {
            None => rows::find_entry(tx, noun, id, None)?.filter(is_public),
            found => found,
        };
        all.extend(stored.map(|stored| describe_entry(tx, &stored)).transpose()?);
    }
    Ok(all)
}

fn to_proof_file(collected: Collected, rules: Vec<String>) -> ProofFile {
    ProofFile { format: PROOF_FORMAT.to_owned(), entries: collected.into_iter().map(|(_, one)| one).collect(), rules }
}

impl PublicLog {
    fn find_day_of_entry(&self, seq: i64) -> Option<usize> {
        self.days.iter().position(|day| day.last_seq >= Some(seq))
    }

    /// The values of a day's entries in their order, and its last seal.
    fn load_day(&self, app: &App, index: usize) -> Result<(Vec<Hash>, Hash)> {
        let mut entries = EntryReader::open(app.db(), self.county, self.count_entries(index))?;
        let last = self.count_entries(index + 1);
        Ok((entries.take_values_while(|one| one.seq <= last)?, entries.seal))
    }

    /// An entry that was sealed late, or that outlived a restore, stands in the next day that is not lost.
    fn find_entry_number(&self, app: &App, day: Day, value: &Hash) -> Result<i64> {
        for (index, _) in
            self.days.iter().enumerate().filter(|(_, one)| one.day >= day && one.last_seq.is_some()).take(2)
        {
            if let Some((seq, _)) =
                (self.count_entries(index) + 1..).zip(self.load_day(app, index)?.0).find(|(_, one)| one == value)
            {
                return Ok(seq);
            }
        }
        Err(Error::NotFound)
    }

    /// Holds one day in memory at a time.
    fn add_proofs(&self, app: &App, collected: &mut Collected) -> Result<()> {
        let days: Vec<usize> = collected
            .iter()
            .map(|(one, _)| self.find_day_of_entry(one.seq).ok_or_else(not_closed))
            .collect::<Result<_>>()?;
        let checkpoint = [&self.state.witnessed, &self.state.checkpoint]
            .into_iter()
            .filter_map(|note| Checkpoint::parse(note))
            .find(|one| days.iter().all(|index| *index < one.size))
            .ok_or_else(not_closed)?;
        let log = Tree::new(self.days.iter().take(checkpoint.size).map(|day| &day.leaf));
        for (index, day) in self.days.iter().enumerate().filter(|(index, _)| days.contains(index)) {
            let (values, seal) = self.load_day(app, index)?;
            let tree = DayTree::new(day.day, values, &seal);
            let is_whole = Leaf::parse(&day.leaf).is_some_and(|leaf| leaf.root == tree.tree.root());
            for ((sealed, one), _) in collected.iter_mut().zip(&days).filter(|(_, own)| **own == index) {
                let proof = format_proof(&sealed.value, &tree, (index, &day.leaf), &log, &checkpoint);
                one.proof = proof.filter(|_| is_whole).ok_or_else(|| Error::from_refusals(&[ProofRefusal::Altered]))?;
            }
        }
        Ok(())
    }
}

pub fn build_proof(app: &App, county: &County, subject: ProofSubject) -> Result<Proof> {
    let (db, own) = (app.db(), app.clone());
    let log = db.read_blocking(county.id, PublicLog::load)?;
    let seq = match subject {
        ProofSubject::Entity(..) => 0,
        ProofSubject::Entry(day, value) => log.find_entry_number(app, day, &value)?,
    };
    let (sealed, mut collected, rules) = db.read_blocking(county.id, move |tx| {
        let stored = match subject {
            ProofSubject::Entity(noun, id) => rows::find_entry(tx, noun, id, None)?,
            ProofSubject::Entry(..) => rows::find_entry_by_number(tx, seq)?,
        };
        let stored = stored.ok_or(Error::NotFound)?;
        let collected = collect_entries(tx, &stored, true)?;
        if collected.is_empty() && matches!(stored.entry.noun, EntityKind::Resolution | EntityKind::MonthEnd) {
            return Err(Error::NotFound);
        }
        let cited: Vec<RuleRef> = collected
            .iter()
            .flat_map(|(_, one)| ["quorum_rule", "decision_rule"].map(|fact| RuleRef::parse(one.word(fact)?)))
            .flatten()
            .collect();
        let rules = own.load_rules_uncached(tx)?;
        let packs = rules.packs().iter().filter(|pack| cited.iter().any(|rule| rule.digest == pack.digest));
        Ok((
            stored.to_sealed_value().ok_or_else(not_closed)?,
            collected,
            packs.map(|pack| pack.text.to_string()).collect(),
        ))
    })?;
    if collected.is_empty() {
        collected.push((sealed, ProvenEntry::default()));
        log.add_proofs(app, &mut collected)?;
        return Ok(Proof::Inclusion(collected.into_iter().map(|(_, one)| one.proof).collect()));
    }
    log.add_proofs(app, &mut collected)?;
    Ok(Proof::File(to_proof_file(collected, rules)))
}

/// The address for a sheet's QR code, which holds the signed receipt. `None` for a sheet that is not public yet.
pub async fn sign_receipt(
    app: &App,
    county: &County,
    noun: EntityKind,
    id: Uuid,
    village: &str,
) -> Result<Option<String>> {
    let settings = &app.setup().log;
    if settings.signing_key_file.is_none() {
        return Ok(None);
    }
    // Sealing can move an entry's time, and with it the digest.
    let read = move |tx: &mut Tx<'_>| {
        let found = if matches!(noun, EntityKind::Resolution | EntityKind::MonthEnd) {
            let stored = rows::find_entry(tx, noun, id, None)?.ok_or(Error::NotFound)?;
            let Some(sealed) = stored.to_sealed_value() else { return Ok(None) };
            Some(sealed).zip(to_proof_file(collect_entries(tx, &stored, false)?, Vec::new()).read_figures())
        } else {
            let Some(first) = rows::list_entry_numbers(tx, noun, id)?.first().copied() else { return Ok(None) };
            rows::find_entry(tx, noun, id, Some(first))?.and_then(|one| one.to_sealed_value()).zip(Some(Figures::Slip))
        };
        Ok::<_, Error>(Some((found, PublicLog::load(tx)?)))
    };
    let mut loaded = app.db().read(county.id, read).await?;
    if loaded.is_none() {
        crate::record::dossier::make::seal_pending_audit_entries(app, county).await?;
        loaded = app.db().read(county.id, read).await?;
    }
    let Some((Some((sealed, figures)), log)) = loaded else { return Ok(None) };
    let written_on = App::county_time_zone(county).local_day_of(sealed.at.min(app.now()));
    let day = match log.find_day_of_entry(sealed.seq).and_then(|index| log.days.get(index)) {
        Some(closed) => closed.day,
        None => log.days.last().map_or(written_on, |last| written_on.max(last.day.plus_days(1))),
    };
    // A witness learns a new key only from the next leaf.
    let signers = settings.load_signers(&log.state.origin)?;
    let Some(signer) = signers.iter().find(|one| one.key.to_string() == log.state.key).or(signers.first()) else {
        return Ok(None);
    };
    let village = format!("{:.14}", village.replace(char::is_control, ""));
    let token = Receipt { origin: log.state.origin, day, village, digest: sealed.value, figures }.sign_as_token(signer);
    Ok(Some(match settings.load_witnesses()?.into_iter().find_map(|one| one.url) {
        Some(url) => format!("{url}/r/{token}"),
        None => app.absolute_url(county, &format!("/record?r={token}")),
    }))
}

/// A receipt's figures as labels and values, for the witness's page and for `wugong verify`.
pub fn describe_figures(figures: &Figures, w: &crate::Locale) -> Vec<(String, String)> {
    let money = |fen: i64| w.format_money(&civic::money::Fen::new(fen));
    let rows: Vec<(&str, String)> = match figures {
        Figures::Slip => Vec::new(),
        Figures::Resolution { number, votes, sum, is_void } => {
            [(if *is_void { "proof-figure-void" } else { "proof-figure-resolution" }, number.clone())]
                .into_iter()
                .chain(
                    ["proof-figure-in-favour", "proof-figure-against", "proof-figure-abstained"]
                        .into_iter()
                        .zip(votes.map(|n| n.to_string())),
                )
                .chain([("proof-figure-sum", sum.map_or_else(|| w.t("proof-figure-no-sum"), money))])
                .collect()
        }
        Figures::Month { month, totals } => [("proof-figure-month", month.clone())]
            .into_iter()
            .chain(
                ["proof-figure-opening", "proof-figure-came", "proof-figure-went", "proof-figure-closing"]
                    .into_iter()
                    .zip(totals.map(money)),
            )
            .collect(),
    };
    rows.into_iter().map(|(key, value)| (w.t(key), value)).collect()
}
