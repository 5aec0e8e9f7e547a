//! Loads the installation's rule packs: those compiled into the program, and those in the operator's folder.

use anyhow::{Context, Result, bail};
use civic::rules::{
    DECISION_POWERS_2026_TOML, DEMO_LOCAL_PACK_TOML, EXAMPLE_PACKS, NATIONAL_2026_TOML, NATIONAL_CALENDAR_TOML, Pack,
    PackCategory, Rules,
};
use civic::time::Day;
use std::path::Path;

pub fn load_embedded_rule_packs() -> Result<Vec<Pack>> {
    let mut packs = Vec::new();
    let own = [
        ("national-2026.toml", NATIONAL_2026_TOML),
        ("national-2026-2.toml", civic::rules::NATIONAL_2026_V2_TOML),
        ("competence-2026.toml", DECISION_POWERS_2026_TOML),
        ("competence-2026-2.toml", civic::rules::DECISION_POWERS_2026_V2_TOML),
        ("competence-2026-3.toml", civic::rules::DECISION_POWERS_2026_V3_TOML),
        ("competence-2026-4.toml", civic::rules::DECISION_POWERS_2026_V4_TOML),
        ("demo.toml", DEMO_LOCAL_PACK_TOML),
        ("demo-thresholds.toml", civic::rules::DEMO_THRESHOLDS_TOML),
        ("demo-thresholds-low.toml", civic::rules::DEMO_LOW_THRESHOLDS_TOML),
        ("calendar-cn.toml", NATIONAL_CALENDAR_TOML),
    ];
    for (name, text) in own.iter().chain(EXAMPLE_PACKS) {
        packs.push(Pack::parse(text).with_context(|| format!("rule pack {name}"))?);
    }
    Ok(packs)
}

/// Loads the embedded packs and every `*.toml` in `folder`. An unreadable pack is fatal, because a silently omitted
/// rule would change decisions.
pub fn load_all_rule_packs(folder: Option<&Path>, today: Day) -> Result<Vec<Pack>> {
    let mut packs = load_embedded_rule_packs()?;
    if let Some(folder) = folder {
        let listing =
            std::fs::read_dir(folder).with_context(|| format!("folder of rule packs {}", folder.display()))?;
        let mut paths: Vec<_> = listing.map(|entry| entry.map(|e| e.path())).collect::<std::io::Result<_>>()?;
        paths.retain(|path| path.extension().is_some_and(|end| end == "toml"));
        paths.sort();
        for path in paths {
            let text = std::fs::read_to_string(&path).with_context(|| path.display().to_string())?;
            let pack = Pack::parse(&text).with_context(|| format!("rule pack {}", path.display()))?;
            if packs.iter().any(|known| known.name == pack.name && known.version == pack.version) {
                bail!("rule pack {}: {} version {} is there already", path.display(), pack.name, pack.version);
            }
            packs.push(pack);
        }
    }

    let rules = Rules::new(packs.clone(), Vec::new())?;
    if let Err(missing) = rules.check_national_rules_complete(today) {
        // This comes before any language is known, and often reaches only the journal.
        let national = packs.iter().filter(|pack| pack.sort == PackCategory::National).flat_map(|pack| &pack.rules);
        if national.map(|rule| rule.valid_from).any(|from| today < from) {
            bail!(
                "这台机器的时钟是{today}，比程序里的法律还早。请校准时钟，再启动。\n\
                 The clock of this machine says {today}, before the laws in this program. Set the clock, and start again."
            );
        }
        return Err(missing.into());
    }
    Ok(packs)
}
