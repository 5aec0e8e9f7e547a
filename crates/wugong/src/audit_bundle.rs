//! The `wugong record bundle` command, which exports an audit bundle, and `wugong verify` for such a bundle.

use crate::{serve, verify};
use anyhow::{Context, anyhow};
use app::{App, Error, Locale};
use civic::cash::audit_bundle::AuditBundle;
use civic::cash::period::Period;
use civic::cash::sample::RandomSampleSpec;
use civic::id::PlaceId;
use civic::people::place::PlaceCode;
use civic::record::AuditVerb;
use civic::time::{CountyTimeZone, Day, Timestamp};
use clap::Args;
use installation::CommandFailure;
use installation::settings::Settings;
use std::fs::File;
use std::io::BufReader;
use std::path::{Path, PathBuf};
use store::people::county::County;
use store::people::place;

/// The arguments of `wugong record bundle`.
#[derive(Args, Debug)]
pub struct Take {
    /// Where to; must not be there yet
    pub file: PathBuf,
    /// The first day, for instance 2026-01-01
    #[arg(long)]
    pub from: String,
    /// The last day
    #[arg(long)]
    pub until: String,
    /// The code of a village or township; otherwise the whole county
    #[arg(long)]
    pub place: Option<String>,
    /// Which county, by code, name or host, when there are several
    #[arg(long)]
    pub county: Option<String>,
    /// The language of headers and index: zh-CN or en; otherwise that of this machine
    #[arg(long)]
    pub lang: Option<String>,
}

/// Writes the requested bundle and returns a summary.
pub fn export_audit_bundle(settings: &Settings, take: &Take, w: &Locale) -> Result<String, CommandFailure> {
    let day = |text: &str| {
        Day::parse(text).ok_or_else(|| CommandFailure::from_usage_error(anyhow!("{text} is no day; write 2026-01-31")))
    };
    let period = Period::new(day(&take.from)?, day(&take.until)?);
    let period = period.map_err(|_| CommandFailure::from_usage_error(anyhow!("--until is before --from")))?;
    let code = |text: &str| {
        PlaceCode::parse(text).ok_or_else(|| CommandFailure::from_usage_error(anyhow!("{text} is no code of a place")))
    };
    let code = take.place.as_deref().map(code).transpose()?;
    if take.file.symlink_metadata().is_ok() {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} is there already; nothing is overwritten",
            take.file.display()
        )));
    }
    let db = serve::open_database_with_current_schema(settings, false)?;
    let county = installation::select_county(&db, take.county.as_deref())?;
    let app = serve::build_app(settings, &db, None, settings.base_url.clone().unwrap_or_default())?;
    let today = App::county_time_zone(&county).local_day_of(app.now());
    let own = db.read_blocking(county.id, move |tx| match code {
        Some(code) => place::get_by_code(tx, code, today),
        None => place::get_root(tx),
    });
    let own = own.with_context(|| format!("{} has no such place", county.name))?;
    let bundle = write_audit_bundle(&app, &county, (own.id, period), &take.file, w)?;
    Ok(format!("{} movements and {} bills are in {}.\n", bundle.movements, bundle.bills, take.file.display()))
}

/// Writes the audit bundle for a place and period into the new file `to`. Blocks until it is written.
pub fn write_audit_bundle(
    app: &App,
    county: &County,
    of: (PlaceId, Period),
    to: &Path,
    w: &Locale,
) -> anyhow::Result<AuditBundle> {
    let said = |error: Error| match error {
        Error::Store(error) => error.into(),
        Error::Refused(no) => anyhow!(w.refusal_message(&*no, &of.1.until)),
        other => anyhow!("{other:?}"),
    };
    let full = || format!("{} cannot be written", to.display());
    let made =
        app::cash::audit_bundle::writer::write_unsealed_bundle(app, county, of, (None, u32::MAX), w).map_err(said)?;
    let (bundle, kept) = (made.bundle.clone(), made.bundle.clone());
    let mut file = File::create_new(to).with_context(full)?;
    app.write_as_system(county, move |uow| Ok(uow.insert(&kept, AuditVerb::Create)?)).map_err(said)?;
    made.seal_and_store(app, county).map_err(said)?;
    let mut laid = app.setup().files.open_persisted_file(&bundle.sums)?;
    std::io::copy(&mut laid, &mut file).and_then(|_| file.sync_all()).with_context(full)?;
    Ok(bundle)
}

/// Verifies an audit bundle. Returns the report and whether the bundle is intact, or `None` if the file is not a
/// bundle. `sample` is a seed and a size.
pub fn verify_bundle(
    file: &Path,
    record: Option<&Path>,
    sample: Option<(&str, u32)>,
    w: &Locale,
) -> Result<Option<(String, bool)>, CommandFailure> {
    let sample = sample.map(|(seed, size)| RandomSampleSpec::new(seed, size)).transpose();
    let any_day = CountyTimeZone::china().local_day_of(Timestamp::from_millis(0));
    let sample = sample.map_err(|no| CommandFailure::from_usage_error(anyhow!(w.refusal_message(&no, &any_day))))?;
    // A missing file counts as "not a bundle" here; the caller reports that it is missing.
    let found = if file.is_file() {
        verify::audit_bundle::verify_bundle(file, sample.as_ref()).map_err(CommandFailure::invalid_backup)?
    } else {
        None
    };
    let Some(found) = found else {
        let wrong = || {
            CommandFailure::from_usage_error(anyhow!("--seed goes with an audit bundle, {} is none", file.display()))
        };
        return sample.map_or(Ok(None), |_| Err(wrong()));
    };
    let (mut said, mut whole) = (verify::audit_bundle::format_report(&found, w), found.is_intact());
    match record {
        Some(path) => {
            let opened = File::open(path).with_context(|| format!("{} cannot be opened", path.display()))?;
            let (report, against) = verify::audit_bundle::compare_with_audit_log(&found, BufReader::new(opened))
                .map_err(CommandFailure::invalid_backup)?;
            said += &verify::format_file_report(&report, &Default::default(), w);
            said += &verify::audit_bundle::format_comparison(&found, &against, w);
            whole &= report.is_intact() && against.is_intact();
        }
        None if whole => said += &format!("{}\n", w.t("verify-dossier-compare")),
        None => {}
    }
    Ok(Some((said, whole)))
}
