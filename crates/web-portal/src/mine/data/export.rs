//! Exports the user's personal data ("my data") as a download.

use super::format::{MyDataSections, PersonalDataKindView, build_consent_views};
use super::load::load_own_data;
use app::{Error, Result};
use axum::response::Response;
use civic::build::contribution::ContributionContent;
use civic::people::standing::Visibility;
use civic::token::StrEnum;
use std::fmt::Write;
use store::RowWithExtraColumn;
use web::{FormState, RequestContext, download_response};

fn data_kinds_to_json(kinds: &[PersonalDataKindView]) -> Vec<serde_json::Value> {
    let one = |one: &PersonalDataKindView| serde_json::json!({ "kind": one.holding.as_str(), "label": one.label, "lines": one.lines, "until": one.until });
    kinds.iter().map(one).collect()
}

/// Exports all of the user's data, as JSON or as plain text.
pub(crate) async fn download_own_data(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kept = load_own_data(&ctx).await?;
    let w = ctx.locale();
    let all = MyDataSections::build(&ctx, &kept);
    if fields.value("as") == "json" {
        let [listed, described, earlier] =
            [&all.listed, &all.described, &all.earlier].map(|kinds| data_kinds_to_json(kinds));
        let json = serde_json::json!({
            "county": ctx.county.name,
            "taken_on": ctx.today.to_string(),
            "quiet_hours": kept.account.phone.as_ref().map(|_| kept.quiet_hours.start_and_end_hour()),
            "honour_pause_until": kept.rows.honour_pause.map(|day| day.to_string()),
            "resident": kept.rows.resident.as_ref().map(|r| serde_json::json!({ "name": r.name, "adult_from": r.adult_from.to_string() })),
            "memberships": kept.memberships.iter().map(|m| serde_json::json!({
                "kind": m.kind, "place": m.place, "household": m.household, "from": m.from.to_string(),
                "until": m.until.map(|d| d.to_string()),
            })).collect::<Vec<_>>(),
            "account": {
                "kind": kept.account.kind.as_str(), "state": kept.account.state.as_str(), "phone": kept.account.phone,
                "name": kept.account.name, "login": kept.account.login, "created": kept.account.created.to_string(),
            },
            "cards": kept.rows.cards.iter().map(|c| serde_json::json!({
                "issued": c.issued.to_string(), "state": c.state.as_str(), "used": c.used.map(|d| d.to_string()),
            })).collect::<Vec<_>>(),
            "notifications": kept.rows.told.iter().map(|t| serde_json::json!({
                "kind": t.deed.as_str(), "done_on": t.done_on.to_string(), "by": t.staff,
            })).collect::<Vec<_>>(),
            "running_choices": kept.rows.cast.len(),
            "holdings": listed,
            "also_kept": described,
            "withheld_if_earlier": earlier,
            "consents": kept.rows.consents.iter().map(|c| serde_json::json!({
                "kind": c.consent.kind.as_str(), "way": c.consent.way.as_str(), "wording": c.wording, "helper": c.helper_name,
                "errand": c.consent.errand.map(StrEnum::as_str), "lasting": c.consent.lasting,
                "given_at": c.consent.given.millis(), "withdrawn_at": c.consent.withdrawn.map(|t| t.millis()),
            })).collect::<Vec<_>>(),
            "gifts": kept.rows.contributions.iter().map(|RowWithExtraColumn(g, project)| {
                let (fen, days, words) = match &g.contributed {
                    ContributionContent::Cash(amount) => (Some(amount.as_i64()), None, None),
                    ContributionContent::Labour { task, days, .. } => (None, Some(days.to_string()), Some(task.clone())),
                    ContributionContent::Thing { item, quantity, .. } => (None, None, Some(format!("{item} {quantity}"))),
                };
                serde_json::json!({
                    "project": project.bare, "kind": g.contributed.kind().as_str(), "fen": fen, "days": days, "words": words, "state": g.state.as_str(),
                    "named": g.named, "conditions": g.conditions, "pledged_on": g.pledged_on.map(|d| d.to_string()),
                    "given_on": g.given_on.map(|d| d.to_string()), "receipt": g.receipt,
                })
            }).collect::<Vec<_>>(),
            "named_in": kept.named.iter().map(|n| serde_json::json!({
                "sentence": n.sentence, "state": n.state.as_str(),
            })).collect::<Vec<_>>(),
            "turns": kept.rows.turns.iter().map(|t| serde_json::json!({
                "from": t.from.to_string(), "until": t.until.to_string(), "roster": t.title, "task": t.task,
            })).collect::<Vec<_>>(),
            "notes": kept.rows.notes.iter().map(|n| serde_json::json!({
                "code": n.code.to_digit_string(), "noted": n.noted_on.to_string(), "finding": n.finding.as_str(), "words": n.words,
                "photo": n.photo.is_some(), "voice": n.audio.is_some(), "point": n.point.map(|point| point.to_string()),
                "state": n.state.as_str(), "answer": n.answer,
            })).collect::<Vec<_>>(),
            "needs": kept.rows.needs.iter().map(|n| serde_json::json!({
                "code": n.code.to_digit_string(), "raised": n.raised.to_string(), "what": n.what, "spot": n.spot, "name": n.name,
                "photo": n.photo.is_some(), "voice": n.audio.is_some(), "point": n.point.map(|point| point.to_string()),
                "phone": n.phone, "state": n.state.as_str(), "reply": n.reply, "desk": n.desk.as_str(),
                "referred_to": n.referred_to, "handed": n.handed.map(|day| day.to_string()), "passed": n.passed.map(|day| day.to_string()),
            })).collect::<Vec<_>>(),
        });
        let text = serde_json::to_string_pretty(&json).map_err(|e| Error::Internal(e.to_string()))?;
        return Ok(download_response("my-data.json", "application/json", text.into_bytes()));
    }
    // The byte order mark makes office editors read the file as UTF-8.
    let mut text = String::from("\u{feff}");
    let _ = writeln!(
        text,
        "{}\n",
        w.t2("data-text-head", "county", &ctx.county.name, "day", w.format_full_day(&ctx.today))
    );
    for one in &all.listed {
        for line in &one.lines {
            let _ = writeln!(text, "{}: {line}", one.label);
        }
        let _ = writeln!(text, "{}\n", one.until);
    }
    for one in build_consent_views(&ctx, &kept) {
        let _ = writeln!(text, "{}\n{}\n{}\n", one.what, one.wording, one.when);
    }
    for (heading, kinds) in [("data-also", &all.described), ("data-earlier-text", &all.earlier)] {
        if !kinds.is_empty() {
            let lines: Vec<String> = kinds.iter().map(|one| format!("{}: {}", one.label, one.until)).collect();
            let _ = writeln!(text, "{}\n{}\n", w.t(heading), lines.join("\n"));
        }
    }
    Ok(download_response("my-data.txt", "text/plain; charset=utf-8", text.into_bytes()))
}
