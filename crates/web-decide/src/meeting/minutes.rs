//! The minutes of a formal meeting, as a printable page and a PDF. They contain names, so only the meeting's organisers
//! may read them.

use super::load::{MeetingData, cite_rule, format_meeting_time, format_voter_name, load_authorised_meeting};
use super::pages::{build_meeting_notice_view, list_applicable_rules};
use crate::reach::load_meeting_reminders;
use app::decide::resolution::explanation::CountExplanationView;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::annex::{AnnexKind, MinutesAnnex};
use civic::decide::motion::{BallotMode, Motion, MotionVoteCount, amendment};
use civic::decide::point::DiscussionPoint;
use civic::decide::resolution::{Resolution, ResolutionState};
use civic::id::MotionId;
use civic::rules::Rules;
use civic::time::Day;
use pdf::document::{DocumentPart, PrintableDocument};
use store::decide::roll::{self, NamedVoterRow};
use store::decide::{annex, point, resolution};
use web::parts::meeting::sort_register_entries_by_name;
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, render_pdf_or_docx, wants_pdf_or_docx};

/// The number of blank lines for handwritten notes, if no points were typed.
const BLANK_NOTE_LINES: u32 = 8;

struct MinutesMotionView {
    heading: String,
    text: String,
    /// The motion's matter, original wording, mover and recusals.
    about: Vec<String>,
    said: Vec<String>,
    /// The counts, oldest first, each with its tellers.
    counts: Vec<(CountExplanationView, String)>,
    /// The named dissenters, and the resolution.
    after: Vec<String>,
}

#[derive(Template)]
#[template(path = "decide/meeting/minutes.html")]
struct MinutesPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    facts: Vec<(String, Vec<String>)>,
    /// The discussion points that are not about any motion.
    said: Vec<String>,
    /// The number of blank lines for handwritten notes.
    blank: u32,
    motions: Vec<MinutesMotionView>,
}

impl MinutesPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let (w, t) = (&self.layout.w, |key: &str| self.layout.t(key));
        let numbered = |said: &[String]| {
            to_numbered_lines(said.iter().cloned()).into_iter().map(DocumentPart::paragraph).collect::<Vec<_>>()
        };
        let mut parts = vec![DocumentPart::Facts { rows: self.facts.clone() }];
        if !self.said.is_empty() {
            parts.push(DocumentPart::Heading { text: t("minutes-said") });
            parts.extend(numbered(&self.said));
        }
        for motion in &self.motions {
            parts.push(DocumentPart::Heading { text: motion.heading.clone() });
            parts.push(DocumentPart::bold_paragraph(&motion.text));
            parts.extend(motion.about.iter().map(DocumentPart::paragraph));
            if !motion.said.is_empty() {
                parts.push(DocumentPart::paragraph(t("minutes-said-to-it")));
                parts.extend(numbered(&motion.said));
            }
            for (why, tellers) in &motion.counts {
                parts.extend(why.to_printable_parts(w));
                parts.push(DocumentPart::paragraph(tellers));
                parts.extend(
                    why.dissent.as_ref().map(|text| DocumentPart::paragraph(format!("{}{text}", t("tally-dissent")))),
                );
            }
            parts.extend(motion.after.iter().map(DocumentPart::paragraph));
        }
        if self.blank > 0 {
            parts.push(DocumentPart::Lines { heading: t("minutes-heard"), count: self.blank });
        }
        parts.push(DocumentPart::Signs {
            words: ["signing-chair", "signing-recorder", "tally-scrutineer"].map(t).to_vec(),
        });
        PrintableDocument {
            name: format!("{} {}", t("minutes-title"), self.title),
            organ: self.organ.clone(),
            title: t("minutes-title"),
            about: vec![self.title.clone()],
            parts,
            ..PrintableDocument::default()
        }
    }
}

fn to_numbered_lines(lines: impl IntoIterator<Item = String>) -> Vec<String> {
    lines.into_iter().zip(1..).map(|(line, n)| format!("{n}. {line}")).collect()
}

/// The data that the minutes need besides the meeting itself.
struct MinutesData {
    /// The names on the roll; loaded only if a motion has recusals.
    names: Vec<NamedVoterRow>,
    annexes: Vec<MinutesAnnex>,
    points: Vec<DiscussionPoint>,
    resolutions: Vec<Resolution>,
}

impl MinutesData {
    fn format_annex_names(&self, w: &Locale, kind: AnnexKind, motion: Option<MotionId>) -> Option<String> {
        let own = self.annexes.iter().filter(|one| one.kind == kind && one.motion == motion);
        let names: Vec<&str> = own.filter_map(|one| one.name.as_deref()).collect();
        (!names.is_empty()).then(|| w.join_names(&names))
    }

    fn discussion_point_lines(&self, w: &Locale, motion: Option<MotionId>) -> Vec<String> {
        super::notes::format_discussion_points(w, &self.points, motion)
    }
}

/// Builds the header table of the minutes, omitting empty rows.
fn build_header_rows(
    w: &Locale,
    loaded: &MeetingData,
    beside: &MinutesData,
    rules: &Rules,
    today: &Day,
) -> Result<Vec<(String, Vec<String>)>> {
    let ((body, mode), meeting, last) = (loaded.body_and_mode()?, &loaded.meeting, loaded.calls.last());
    let path = loaded.place_path();
    let force = rules.rules_in_force_at(&path, loaded.rules_effective_day(*today));
    let mut sources: Vec<String> = Vec::new();
    for source in list_applicable_rules(loaded, &force)?.iter().map(|rule| cite_rule(w, rules, rule, mode).source) {
        if !source.is_empty() && !sources.contains(&source) {
            sources.push(source);
        }
    }
    let mut came = Vec::new();
    if let Some(room) = loaded.headcount(&force) {
        let n = |n| format_count_in_voting_units(w, mode, n);
        came.push(w.t3(
            "minutes-came",
            "all",
            n(room.roll.units),
            "came",
            n(room.came.units),
            "needed",
            n(room.needed.units),
        ));
        came.extend(loaded.describe_online_attendance(w, mode));
        came.push(w.t(if room.has_quorum_with_early_leavers() { "minutes-quorum" } else { "minutes-no-quorum" }));
    }
    let kept = meeting.kept_by.as_ref().zip(meeting.recorder.as_ref());
    let kept = kept.map(|(chair, recorder)| w.t2("meeting-kept-by", "chair", chair, "recorder", recorder));
    let matters = loaded.matters.iter().map(|one| {
        w.join_list(&[
            one.title.as_deref().unwrap_or_default(),
            &one.number.as_ref().map(ToString::to_string).unwrap_or_default(),
        ])
    });
    let photos = [AnnexKind::SignIn, AnnexKind::Minutes].into_iter().filter_map(|kind| {
        let n = beside.annexes.iter().filter(|one| one.kind == kind).count();
        (n > 0).then(|| w.t2("minutes-photos", "what", w.enum_label(kind), "n", n))
    });
    // Include the year in the date, because the minutes are kept for many years.
    let day = meeting.held_on.map(|day| w.format_full_day(&day)).or_else(|| format_meeting_time(w, meeting, today));
    let day =
        day.map(|day| w.join_list(&[&day, &meeting.minute.map(super::load::format_time_of_day).unwrap_or_default()]));
    let rows: Vec<(&str, Vec<String>)> = vec![
        ("minutes-sort", vec![w.join_list(&[&w.enum_label(body), &w.enum_label(mode)])]),
        ("minutes-basis", sources),
        ("meeting-when-label", day.into_iter().collect()),
        ("meeting-where", meeting.venue.iter().cloned().collect()),
        ("meeting-notice", last.map(|made| build_meeting_notice_view(w, made, today).said).into_iter().collect()),
        ("meeting-kept", kept.into_iter().collect()),
        ("meeting-stamp-room", came),
        ("annex-kind-observer", beside.format_annex_names(w, AnnexKind::Observer, None).into_iter().collect()),
        ("meeting-matters", matters.collect()),
        ("meeting-stamp-agenda", to_numbered_lines(last.map(|made| made.call.agenda_lines()).unwrap_or_default())),
        ("minutes-state", vec![w.enum_label(meeting.state)]),
        ("minutes-attached", photos.collect()),
    ];
    Ok(rows.into_iter().filter(|(_, lines)| !lines.is_empty()).map(|(key, lines)| (w.t(key), lines)).collect())
}

fn build_motion_view(
    w: &Locale,
    loaded: &MeetingData,
    beside: &MinutesData,
    rules: &Rules,
    today: &Day,
    motion: &Motion,
) -> Result<MinutesMotionView> {
    let (body, mode) = loaded.body_and_mode()?;
    let mut about = loaded.motion_context_lines(w, motion);
    about.push(super::motion_page::format_motion_summary(w, motion));
    if !motion.recused.is_empty() {
        let names: Vec<String> = motion.recused.iter().map(|unit| format_voter_name(w, &beside.names, *unit)).collect();
        about.push(format!("{} {}", w.t("motion-recused"), w.join_names(&names)));
    }
    let counts: Vec<&MotionVoteCount> = loaded.counts.iter().filter(|count| count.motion == motion.id).collect();
    let mut after = Vec::new();
    if motion.ballot_mode != BallotMode::Secret {
        after.extend(
            beside
                .format_annex_names(w, AnnexKind::Dissenter, Some(motion.id))
                .map(|names| w.t1("minutes-dissenters", "names", names)),
        );
    }
    if let Some(made) =
        beside.resolutions.iter().find(|one| one.motion == motion.id && one.state != ResolutionState::Void)
    {
        after.push(w.t2("minutes-resolved", "text", w.format_title(made), "who", &made.who_acts));
        after.extend(made.deadline.map(|day| w.t1("resolution-deadline-is", "day", w.format_full_day(&day))));
    }
    let count = |count: &&MotionVoteCount| {
        let (teller, scrutineer) = (&count.counting.teller, &count.counting.scrutineer);
        let why = CountExplanationView::new(w, rules, count, w.enum_label(body), mode, motion.ballot_mode, today);
        (why, w.t2("minutes-tellers", "teller", teller, "scrutineer", scrutineer))
    };
    Ok(MinutesMotionView {
        heading: loaded.motion_heading(w, motion),
        text: motion.current_wording().to_owned(),
        about,
        said: beside.discussion_point_lines(w, Some(motion.id)),
        counts: counts.iter().map(count).collect(),
        after,
    })
}

pub(super) async fn show_minutes(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (w, today, id) = (ctx.locale(), ctx.today, loaded.meeting.id);
    let stood_back = loaded.motions.iter().any(|motion| !motion.recused.is_empty());
    let frozen = loaded.roll.as_ref().filter(|_| stood_back).map(|roll| (roll.id, roll.mode));
    let beside = ctx
        .read_transaction(move |tx| {
            Ok(MinutesData {
                names: frozen
                    .map(|(id, mode)| roll::list_named_voter_rows(tx, id, mode))
                    .transpose()?
                    .map(sort_register_entries_by_name)
                    .unwrap_or_default(),
                annexes: annex::list_by_meeting(tx, id)?,
                points: point::list_by_meeting(tx, id)?,
                resolutions: resolution::list_by_meeting(tx, id)?,
            })
        })
        .await?;
    let mut facts = build_header_rows(&w, &loaded, &beside, &rules, &today)?;
    let reminders = load_meeting_reminders(&ctx, loaded.meeting.place, &loaded.matters, loaded.meeting.held_on).await?;
    facts.extend((!reminders.is_empty()).then(|| (w.t("reach-reminders"), reminders)));
    let motions = amendment::sort_by_voting_order(&loaded.motions).into_iter();
    let page = MinutesPage {
        back: format!("/meetings/{id}"),
        organ: format_letterhead(&loaded.ancestors),
        title: loaded.title(),
        facts,
        said: beside.discussion_point_lines(&w, None),
        blank: if beside.points.is_empty() { BLANK_NOTE_LINES } else { 0 },
        motions: motions
            .map(|one| build_motion_view(&w, &loaded, &beside, &rules, &today, one))
            .collect::<Result<_>>()?,
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    if wants_pdf_or_docx(&asked) {
        render_pdf_or_docx(&ctx, &asked, "minutes", page.to_pdf_sheet()).await
    } else {
        Page(page).render_ok()
    }
}
