//! Puts an archive together: first everything but its seal, then, once the entry that speaks of it is sealed, the seal.

use super::index;
use crate::decide::matter::told_in;
use crate::frame::{App, Error, OrRefuse, Result, W, offload};
use axum::body::Bytes;
use civic::decide::code::PublicNumber;
use civic::hex::hex;
use civic::id::{DossierId, MatterId};
use civic::people::place::whole_name;
use civic::people::standing::Post;
use civic::record::Verb;
use civic::record::dossier::{
    ABOUT, Dossier, DossierRefusal, FILES, FORMAT, INDEX, RECORD, RULES, SEAL, SUMS, Shows, THINGS, may_take,
};
use civic::rules::Pack;
use paper::archive::Archive;
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::ErrorKind;
use store::decide::matter;
use store::files::Folder;
use store::people::county::County;
use store::record::dossier::{self, Named};
use store::record::seal;
use store::{Deed, Error as StoreError};
use tokio::sync::Semaphore;

/// Archives put together at the same time: each holds its photos in memory.
static ONE: Semaphore = Semaphore::const_new(1);
/// Bytes of photos and papers in one archive. What is beyond is named with its digest and left out.
const FILES_BYTES_MAX: i64 = 200 * 1024 * 1024;
/// Tries to seal what waits, while other processes do the same.
const SEALS_MAX: usize = 20;

/// An archive that waits for its entry.
#[derive(Clone, Debug)]
pub struct Made {
    /// What the entry will say.
    pub dossier: Dossier,
    /// The matter and those that were merged into it.
    matters: Vec<MatterId>,
    /// How many entries named them when they were read.
    named: i64,
}

/// Seals what waits, so that an archive holds nothing that is not sealed.
async fn sealed(app: &App, county: &County) -> Result<()> {
    for _ in 0..SEALS_MAX {
        if !app.db().read(county.id, |tx| seal::any(tx).map_err(Error::from)).await? {
            return Ok(());
        }
        match app.db().write(county.id, seal::waiting).await {
            Ok(_) | Err(StoreError::Clash) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Err(Error::Store(StoreError::Busy))
}

/// Puts everything of a matter but the seal into an archive and into the folder of files, where it lies for some days. `papers` says
/// which signed papers go in.
pub async fn make(
    app: &App,
    county: &County,
    number: &PublicNumber,
    (post, papers): (Option<Post>, &[Shows]),
    w: &W,
) -> Result<Made> {
    let _turn = ONE.acquire().await.map_err(|error| Error::Broken(error.to_string()))?;
    sealed(app, county).await?;
    let of = number.clone();
    let read = app.db().read(county.id, move |tx| {
        let own = matter::by_number(tx, &of)?;
        let mut matters = vec![own.id];
        matters.extend(matter::under(tx, own.id)?.iter().map(|merged| merged.id));
        let named = dossier::count(tx, &matters)?;
        may_take(&own, named).refuse()?;
        // Something new came between sealing and reading.
        let collected = dossier::collect(tx, &matters)?.ok_or(DossierRefusal::Moved).refuse()?;
        Ok::<_, Error>((own, matters, named, collected))
    });
    let (own, matters, named, collected) = read.await?;
    let told = told_in(app, county, &number.to_string(), w).await?;
    let now = app.now();
    let today = App::zone(county).day(now);
    let (folder, files, wanted) = (app.setup().files.clone(), collected.files.clone(), papers.to_vec());
    let chosen = offload(move || Ok::<_, Error>(chosen(&folder, files, &wanted))).await?;
    let about = json!({
        "county": { "code": county.division_code, "id": county.id.to_string(), "name": county.name },
        "files": chosen.iter().map(Chosen::json).collect::<Vec<_>>(),
        "format": FORMAT,
        "language": w.lang.tag(),
        "made_on": today.to_string(),
        "matter": {
            "id": own.id.to_string(),
            "merged": told.under.iter().map(ToString::to_string).collect::<Vec<_>>(),
            "number": number.to_string(),
            "place": whole_name(&told.line),
            "title": own.title,
        },
        "program": env!("CARGO_PKG_VERSION"),
    });
    let rules = app.rules_now(county.id).await?;
    let index = index::page(app, county, &rules, (&told, &collected, &chosen), today, w)?;
    let mut texts = vec![
        (INDEX.to_owned(), index.into_bytes()),
        (ABOUT.to_owned(), pretty(&about)?.into_bytes()),
        (RECORD.to_owned(), collected.record.into_bytes()),
        (THINGS.to_owned(), collected.things.into_bytes()),
    ];
    let cited = |pack: &&Pack| collected.rules.iter().any(|rule| rule.digest == pack.digest);
    let packs = rules.packs().iter().filter(cited);
    texts.extend(packs.map(|pack| (rule_part(pack), pack.text.as_bytes().to_vec())));
    let folder = app.setup().files.clone();
    let (body, sums) = offload(move || {
        let mut archive = Archive::default();
        let mut sums = String::new();
        for (name, bytes) in &texts {
            let _ = writeln!(sums, "{}  {name}", hex(&Sha256::digest(bytes)));
            archive.put(name, bytes, true)?;
        }
        let parts: BTreeMap<String, [u8; 32]> =
            chosen.iter().filter_map(|one| Some((one.part.clone().ok()?, one.named.file.digest))).collect();
        for (name, digest) in parts {
            let bytes = folder.read(&digest)?;
            let _ = writeln!(sums, "{}  {name}", hex(&digest));
            archive.put(&name, &bytes, false)?;
        }
        archive.put(SUMS, sums.as_bytes(), true)?;
        let body = folder.keep(&archive.done()?)?;
        Ok::<_, std::io::Error>((body, <[u8; 32]>::from(Sha256::digest(&sums))))
    })
    .await?;
    let dossier = Dossier {
        id: DossierId::fresh(now, &mut app.chance()),
        matter: own.id,
        entries: collected.entries,
        sums,
        body,
        papers: !papers.is_empty(),
        post,
        taken_on: today,
        recorded_at: now,
    };
    Ok(Made { dossier, matters, named })
}

/// The part that holds the text of a rule pack.
pub(super) fn rule_part(pack: &Pack) -> String {
    format!("{RULES}{}-{}.toml", pack.name, pack.version)
}

fn pretty(json: &Json) -> Result<String> {
    serde_json::to_string_pretty(json).map(|text| text + "\n").map_err(|error| Error::Broken(error.to_string()))
}

/// Why a photo or a paper stays at home. Its digest goes along, so that whoever is shown it can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LeftOut {
    /// Names and signatures stand on it, and the reader did not ask for it or may not see it.
    Signed,
    /// The archive would be too large.
    Large,
    /// It is missing or damaged on the disk.
    Damaged,
}

/// A photo or a paper, and the name of its part or why there is none.
pub(super) struct Chosen {
    pub(super) named: Named,
    pub(super) part: std::result::Result<String, LeftOut>,
}

impl Chosen {
    fn json(&self) -> Json {
        let left_out = self.part.as_ref().err().map(|why| match why {
            LeftOut::Signed => "signed",
            LeftOut::Large => "large",
            LeftOut::Damaged => "damaged",
        });
        json!({
            "id": self.named.file.id.to_string(),
            "left_out": left_out,
            "part": self.part.as_ref().ok(),
            "sha256": hex(&self.named.file.digest),
            "signed_paper": self.named.shows != Shows::Place,
        })
    }
}

/// Which files go in.
fn chosen(folder: &Folder, files: Vec<Named>, papers: &[Shows]) -> Vec<Chosen> {
    let mut left = FILES_BYTES_MAX;
    let mut part = |named: &Named| {
        let file = &named.file;
        if named.shows != Shows::Place && !papers.contains(&named.shows) {
            return Err(LeftOut::Signed);
        }
        if file.bytes_len > left {
            return Err(LeftOut::Large);
        }
        folder.read(&file.digest).map_err(|_| LeftOut::Damaged)?;
        left -= file.bytes_len;
        let name: String = hex(&file.digest).chars().take(16).collect();
        let end = file.media_type.rsplit_once('/').map_or("bin", |(_, end)| end);
        Ok(format!("{FILES}{name}.{}", if end == "jpeg" { "jpg" } else { end }))
    };
    files.into_iter().map(|named| Chosen { part: part(&named), named }).collect()
}

/// Records that the archive was taken. Refuses if the matter changed since it was read.
pub fn entry(deed: &mut Deed<'_, '_>, made: &Made) -> Result<()> {
    if dossier::count(deed.tx, &made.matters)? != made.named {
        return Err(Error::refused(&DossierRefusal::Moved));
    }
    deed.now = made.dossier.recorded_at;
    Ok(deed.put(&made.dossier, Verb::Create)?)
}

/// The archive with its seal.
pub async fn finish(app: &App, county: &County, dossier: &Dossier) -> Result<Bytes> {
    sealed(app, county).await?;
    let (id, digest) = (dossier.id, dossier.body);
    let line = app.db().read(county.id, move |tx| dossier::sealed(tx, id).map_err(Error::from)).await?;
    let (_, line) = line.ok_or(Error::Store(StoreError::Busy))?;
    let line: Json = serde_json::from_str(&line).map_err(|error| Error::Broken(error.to_string()))?;
    let seal = pretty(&json!({ "entry": line, "format": FORMAT }))?;
    let folder = app.setup().files.clone();
    let finished = move || {
        let mut archive = Archive::open(folder.read(&digest)?)?;
        archive.put(SEAL, seal.as_bytes(), true)?;
        archive.done()
    };
    match offload(move || Ok::<_, Error>(finished())).await? {
        Ok(bytes) => Ok(bytes.into()),
        // Swept after its days.
        Err(error) if error.kind() == ErrorKind::NotFound => Err(Error::refused(&DossierRefusal::Gone)),
        Err(error) => Err(error.into()),
    }
}
