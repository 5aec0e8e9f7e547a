//! Links to public pages that serve as evidence, entered as a matter's number or a page's URL.

use crate::{FormState, RequestContext};
use app::{Locale, Result};
use civic::decide::meeting::MeetingState;
use civic::id::{ActivityId, BaseId, CaseId, MeetingId, PostingId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::status::Phase;
use civic::programme::evidence::{EVIDENCE_LINKS_MAX, EvidenceLink};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter;
use store::programme::evidence::{self, ResolvedEvidence};
use uuid::Uuid;

/// A parsed link, before its target is looked up.
#[derive(Clone, Debug)]
enum ParsedLink {
    Matter(PublicNumber),
    Meeting(MeetingId),
    Posting(PostingId),
    /// An activity, a base or a case.
    Other(EvidenceLink),
    Facility(String),
    Listed(Uuid),
}

/// Parses one line: a public number, or the URL of a record's page.
fn parse_link(line: &str) -> Option<ParsedLink> {
    if let Ok(number) = PublicNumber::parse(line) {
        return Some(ParsedLink::Matter(number));
    }
    let path = line.split(['?', '#']).next().unwrap_or_default();
    let mut parts = path.trim_end_matches('/').trim_end_matches("/details").rsplit('/');
    let (last, kind) = (parts.next()?, parts.next()?);
    match kind {
        "m" => PublicNumber::parse(last).ok().map(ParsedLink::Matter),
        "meetings" | "talks" => MeetingId::parse(last).map(ParsedLink::Meeting),
        "postings" => PostingId::parse(last).map(ParsedLink::Posting),
        "activities" => ActivityId::parse(last).map(EvidenceLink::Activity).map(ParsedLink::Other),
        "bases" => BaseId::parse(last).map(EvidenceLink::Base).map(ParsedLink::Other),
        "cases" => CaseId::parse(last).map(EvidenceLink::Case).map(ParsedLink::Other),
        "f" => Some(ParsedLink::Facility(last.to_owned())),
        _ => path.rsplit('/').find_map(|part| Uuid::try_parse(part).ok()).map(ParsedLink::Listed),
    }
}

/// Finds the link's target, if it exists and is public.
fn find_public_target(tx: &mut Tx<'_>, named: &ParsedLink) -> store::Result<Option<EvidenceLink>> {
    let result = match named {
        ParsedLink::Matter(number) => {
            matter::get_by_number(tx, number).map(|one| EvidenceLink::Matter(one.merge_target_or_own_id()))
        }
        ParsedLink::Meeting(id) => match tx.get(*id) {
            // A meeting that is not yet convened is not public.
            Ok(one) if one.state == MeetingState::Draft => return Ok(None),
            other => other.map(|one| EvidenceLink::Meeting(one.id)),
        },
        ParsedLink::Other(link) => return Ok(evidence::resolve_links(tx, &[*link])?.pop().map(|found| found.to)),
        ParsedLink::Listed(id) => match evidence::resolve_listed(tx, vec![*id])?.pop() {
            Some(found) => Ok(found.to),
            None => return Ok(evidence::resolve_deeds(tx, &[*id])?.pop().map(|found| found.to)),
        },
        ParsedLink::Facility(number) => evidence::get_facility_link(tx, number),
        ParsedLink::Posting(id) => tx.get(*id).map(|one| EvidenceLink::Posting(one.id)),
    };
    match result {
        Ok(evidence) => Ok(Some(evidence)),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Parses a field with one link per line, and the boxes `ticked_links`. A line without a public target becomes a field error.
pub async fn parse_links_field(
    ctx: &RequestContext,
    form: &mut FormState,
    field: &str,
) -> Result<Option<Vec<EvidenceLink>>> {
    let w = ctx.locale();
    let lines: Vec<String> = form
        .value(field)
        .lines()
        .chain(form.all_values("ticked_links"))
        .map(|line| line.trim().to_owned())
        .filter(|line| !line.is_empty())
        .collect();
    if lines.len() > EVIDENCE_LINKS_MAX {
        form.add_error(field, w.t1("link-too-many", "max", i64::try_from(EVIDENCE_LINKS_MAX).unwrap_or(i64::MAX)));
        return Ok(None);
    }
    let parsed: Vec<Option<ParsedLink>> = lines.iter().map(|line| parse_link(line)).collect();
    let wanted = parsed.clone();
    let links = ctx
        .read_transaction(move |tx| {
            let mut links = Vec::new();
            for one in &wanted {
                links.push(match one {
                    Some(one) => find_public_target(tx, one)?,
                    None => None,
                });
            }
            Ok(links)
        })
        .await?;
    let mut good = Vec::new();
    for (line, link) in lines.iter().zip(links) {
        match link {
            Some(link) => good.push(link),
            None => form.add_error(field, w.t1("link-unknown", "line", line.chars().take(40).collect::<String>())),
        }
    }
    Ok(form.error_for(field).is_none().then_some(good))
}

pub struct EvidenceLinkView {
    pub to: EvidenceLink,
    pub is_unfinished_matter: bool,
    pub href: String,
    pub title: String,
    pub text: String,
    /// Whether the target is a meeting.
    pub met: bool,
}

/// Loads the views of `links`. Omits targets that are not public.
pub fn load_link_views(
    tx: &mut Tx<'_>,
    links: &[EvidenceLink],
    w: &Locale,
    today: Day,
) -> store::Result<Vec<EvidenceLinkView>> {
    Ok(build_link_views(&evidence::resolve_links(tx, links)?, links, w, today))
}

/// Builds the views of `links` from the preloaded `known`.
pub fn build_link_views(
    known: &[ResolvedEvidence],
    links: &[EvidenceLink],
    w: &Locale,
    today: Day,
) -> Vec<EvidenceLinkView> {
    let of = |link: &EvidenceLink| known.iter().find(|one| one.to == *link);
    links.iter().filter_map(of).map(|one| build_link_view(one, w, today)).collect()
}

fn build_link_view(one: &ResolvedEvidence, w: &Locale, today: Day) -> EvidenceLinkView {
    let when = one.day.map(|day| w.format_day(&day, &today)).unwrap_or_default();
    let (href, text, met) = match (one.to, &one.matter) {
        (EvidenceLink::Matter(_), matter) => {
            let (number, status) = matter
                .as_ref()
                .map(|(number, status)| (number.as_str(), app::lifecycle::matter::format_status(*status, w)))
                .unwrap_or_default();
            (format!("/m/{number}"), w.join_list(&[number, &status]), false)
        }
        (EvidenceLink::Meeting(id), _) => {
            let kind = w.t(one.kind_key.as_deref().unwrap_or("link-meeting"));
            (format!("/meetings/{id}"), w.join_list(&[&kind, &when]), true)
        }
        (EvidenceLink::Activity(id), _) => {
            (format!("/activities/{id}/details"), w.join_list(&[&w.t("noun-activity"), &when]), false)
        }
        (EvidenceLink::Base(id), _) => (format!("/bases/{id}"), w.join_list(&[&w.t("bases-title"), &when]), false),
        (EvidenceLink::Case(id), _) => (format!("/cases/{id}"), w.join_list(&[&w.t("noun-case"), &when]), false),
        (EvidenceLink::Listed(kind, _), _) => (
            one.hit.as_ref().map(super::search_hit::build_href).unwrap_or_default(),
            w.join_list(&[&w.t(one.kind_key.as_ref().unwrap_or(&kind.key())), &when]),
            false,
        ),
        (EvidenceLink::Deed(kind, _), _) => (
            one.deed.as_ref().map(app::people::deed::format_href).unwrap_or_default(),
            w.join_list(&[&w.enum_label(kind), one.deed.as_ref().map_or("", |deed| &deed.doer_name), &when]),
            false,
        ),
        (EvidenceLink::Posting(id), _) => {
            (format!("/postings/{id}"), w.join_list(&[&w.t("link-posting"), &when]), false)
        }
    };
    let is_unfinished_matter = one.matter.as_ref().is_some_and(|(_, status)| status.phase != Phase::Completed);
    let title =
        one.deed.as_ref().map_or_else(|| w.format_title(&one.title), |deed| app::people::deed::format_title(deed, w));
    EvidenceLinkView { to: one.to, is_unfinished_matter, href, title, text, met }
}

/// Formats links as a form field's value, one per line.
pub fn format_links_field(views: &[EvidenceLinkView]) -> String {
    let lines = views.iter().map(|one| one.href.strip_prefix("/m/").unwrap_or(&one.href).to_owned());
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_read_as_people_have_it() {
        let id = "0197a0b0-0000-7000-8000-000000000001";
        for (line, what) in [
            ("ZX-2026-017".to_owned(), "m"),
            ("zx 2026 017".to_owned(), "m"),
            ("https://x.test/m/ZX-2026-017#e-3".to_owned(), "m"),
            (format!("https://x.test/meetings/{id}?a=b"), "meeting"),
            (format!("/talks/{id}"), "meeting"),
            (format!("/postings/{id}/"), "posting"),
            ("修了一条路".to_owned(), ""),
            (format!("/surveys/{id}"), "other"),
            ("/meetings/1".to_owned(), ""),
        ] {
            let found = match parse_link(&line) {
                Some(ParsedLink::Other(_) | ParsedLink::Facility(_) | ParsedLink::Listed(_)) => "other",
                Some(ParsedLink::Matter(_)) => "m",
                Some(ParsedLink::Meeting(_)) => "meeting",
                Some(ParsedLink::Posting(_)) => "posting",
                None => "",
            };
            assert_eq!(found, what, "{line}");
        }
    }
}
