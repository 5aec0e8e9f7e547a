//! Printable sheets for a meeting: the notice and the tally sheet.

use super::load::{MeetingData, cite_rule, format_meeting_time, load_authorised_meeting};
use crate::reach::load_meeting_reminders;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::attendance::QuorumHeadcount;
use civic::decide::meeting::MeetingState;
use civic::decide::motion::MotionState;
use civic::rules::VoteCountingMode;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, render_pdf, render_pdf_or_docx, wants_pdf, wants_pdf_or_docx};

/// Blank blocks on a tally sheet, for motions moved during the meeting.
const BLANK_MOTION_BLOCKS_PER_SHEET: usize = 2;
const VOTE_COUNT_FIELD_HEIGHT_MM: u32 = 20;

/// A sentence on how many must attend; `None` until the roll is frozen.
fn describe_quorum(w: &Locale, room: Option<QuorumHeadcount>, mode: VoteCountingMode) -> Option<String> {
    let room = room?;
    let (all, needed) = (
        format_count_in_voting_units(w, mode, room.roll.units),
        format_count_in_voting_units(w, mode, room.needed.units),
    );
    Some(w.t2("notice-needed", "all", all, "needed", needed))
}

#[derive(Template)]
#[template(path = "decide/meeting/notice.html")]
struct NoticePage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    off: Option<String>,
    when: String,
    venue: String,
    who: String,
    stand_in: Option<String>,
    agenda: Vec<String>,
    /// What is to be decided. Empty if nobody was asked.
    affairs: Vec<String>,
    needed: Option<String>,
    qr: String,
    called: String,
    sources: String,
    /// A note on the date from which the accounts can be inspected, if a rule requires it.
    accounts: Option<String>,
    reminders: Vec<String>,
}

impl NoticePage {
    fn to_notice_sheet(&self) -> PrintableDocument {
        let (layout, t) = (&self.layout, |key: &str| self.layout.t(key));
        let who = std::iter::once(self.who.clone()).chain(self.stand_in.clone()).collect();
        let agenda = self.agenda.iter().zip(1..).map(|(line, n)| format!("{n}. {line}")).collect();
        let mut rows = vec![
            (t("meeting-when-label"), vec![self.when.clone()]),
            (t("meeting-where"), vec![self.venue.clone()]),
            (t("meeting-who"), who),
            (t("meeting-stamp-agenda"), agenda),
        ];
        if !self.affairs.is_empty() {
            rows.push((t("competence-affair"), self.affairs.clone()));
        }

        let mut parts = vec![DocumentPart::Facts { rows }];
        parts.extend(
            self.needed
                .clone()
                .into_iter()
                .chain(self.accounts.clone())
                .chain(self.reminders.clone())
                .map(DocumentPart::paragraph),
        );
        let phone = layout.phone.as_ref().map(|phone| layout.w.t1("notice-say-phone", "phone", phone));
        let ways = [Some(t("notice-say-there")), phone, Some(t("notice-say-code"))];
        parts.push(DocumentPart::Box {
            heading: t("notice-say"),
            lines: ways.into_iter().flatten().collect(),
            note: String::new(),
            qr: self.qr.clone(),
        });
        PrintableDocument {
            name: format!("{} {}", t("notice-title"), self.title),
            organ: self.organ.clone(),
            title: t("notice-title"),
            about: std::iter::once(self.title.clone()).chain(self.off.clone()).collect(),
            parts,
            foot: [self.called.clone(), self.sources.clone()].into_iter().filter(|line| !line.is_empty()).collect(),
            chop: Some(t("meeting-chop")),
            large: true,
            ..PrintableDocument::default()
        }
    }
}

/// Shows the notice as one A4 page. A postponed or cancelled meeting is marked in large letters, so that its notice is
/// not printed by mistake.
pub(super) async fn show_notice(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let made = loaded.calls.last().ok_or(Error::NotFound)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let (body, mode) = loaded.body_and_mode()?;
    let path = loaded.place_path();
    let force = rules.rules_in_force_at(&path, loaded.rules_effective_day(today));
    let id = loaded.meeting.id;
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&format!("/meetings/{id}")), &w.t("notice-qr"))
        .map_err(|error| Error::Internal(error.to_string()))?;
    let mut references = Vec::new();
    references.extend(made.notice_rule.clone());
    references.extend(made.accounts_rule.clone());
    references.extend(force.quorum(body, mode).ok().map(|r| r.rule));
    let mut sources: Vec<String> = Vec::new();
    for reference in &references {
        let source = cite_rule(&w, &rules, reference, mode).source;
        if !source.is_empty() && !sources.contains(&source) {
            sources.push(source);
        }
    }
    let sources: Vec<&str> = sources.iter().map(String::as_str).collect();
    let off = match loaded.meeting.state {
        MeetingState::Postponed | MeetingState::Cancelled | MeetingState::FailedNotice => {
            Some(w.enum_label(loaded.meeting.state))
        }
        _ => None,
    };
    let (who, stand_in) = super::pages::describe_attendance_rules(&w, body, mode, force.proxy_rule(body, mode).0);
    let (matters, day, words) = (loaded.matters.clone(), loaded.meeting.held_on.unwrap_or(ctx.today), ctx.locale());
    // A meeting from paper gets its answers on the day on which it is entered.
    let answered_by = day.max(ctx.zone.local_day_of(made.created_at));
    let (mut reminders, affairs) = ctx
        .read_transaction(move |tx| {
            let reminders = app::decide::reach::describe_petitions_and_advice(tx, &matters, day, &words)?;
            Ok((reminders, app::decide::competence::describe_agenda_affairs(tx, &matters, answered_by, &words)?))
        })
        .await?;
    // Without the matters, so that the wall names no hamlet as unheard.
    reminders.extend(load_meeting_reminders(&ctx, loaded.meeting.place, &[], loaded.meeting.held_on).await?);
    let page = NoticePage {
        reminders,
        back: format!("/meetings/{id}"),
        organ: format_letterhead(&loaded.ancestors),
        title: loaded.title(),
        off,
        when: format_meeting_time(&w, &loaded.meeting, &today).unwrap_or_default(),
        venue: made.call.venue.clone(),
        who,
        stand_in,
        agenda: made.call.agenda_lines(),
        affairs,
        needed: describe_quorum(&w, loaded.headcount(&force), mode),
        qr,
        accounts: made.call.accounts_on.map(|on| w.t1("notice-accounts", "day", w.format_full_day(&on))),
        called: w.t2(
            "notice-called",
            "who",
            w.enum_label(made.call.convener),
            "day",
            w.format_full_day(&made.call.notice_on),
        ),
        sources: if sources.is_empty() {
            String::new()
        } else {
            w.t1("notice-sources", "sources", w.join_list(&sources))
        },
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"),
    };
    if wants_pdf_or_docx(&asked) {
        render_pdf_or_docx(&ctx, &asked, "notice", page.to_notice_sheet()).await
    } else {
        Page(page).render_ok()
    }
}

/// The header of a sheet that is filled in by hand.
struct SheetHeader {
    sheet: String,
    back: String,
    organ: String,
    title: String,
    about: String,
}

impl SheetHeader {
    /// Builds the sheet with `parts` below this header.
    fn build_sheet(&self, parts: Vec<DocumentPart>) -> PrintableDocument {
        PrintableDocument {
            name: format!("{} {}", self.sheet, self.title),
            organ: self.organ.clone(),
            title: self.sheet.clone(),
            about: vec![self.title.clone()],
            parts,
            ..PrintableDocument::default()
        }
    }
}

fn build_sheet_header(loaded: &MeetingData, sheet: &str, w: &Locale, ctx: &RequestContext) -> Result<SheetHeader> {
    let (body, mode) = loaded.body_and_mode()?;
    Ok(SheetHeader {
        sheet: w.t(sheet),
        back: format!("/meetings/{}", loaded.meeting.id),
        organ: format_letterhead(&loaded.ancestors),
        title: loaded.title(),
        about: w.join_list(&[
            &format_meeting_time(w, &loaded.meeting, &ctx.today).unwrap_or_default(),
            loaded.meeting.venue.as_deref().unwrap_or_default(),
            &w.enum_label(body),
            &w.enum_label(mode),
        ]),
    })
}

#[derive(Template)]
#[template(path = "decide/meeting/tally.html")]
struct VoteCountSheetPage {
    layout: PageLayout,
    head: SheetHeader,
    needed: Option<String>,
    motions: Vec<(String, String)>,
}

impl VoteCountSheetPage {
    fn to_vote_count_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let mut parts = vec![DocumentPart::paragraph(&self.head.about)];
        parts.extend(self.needed.clone().map(DocumentPart::paragraph));
        for (text, mode) in &self.motions {
            parts.push(DocumentPart::Table {
                caption: if text.is_empty() { t("tally-blank") } else { format!("{text} {mode}") },
                columns: vec![ColumnLayout::Text; 4],
                head: ["tally-there", "count-in-favour", "count-against", "count-abstained"].map(t).to_vec(),
                rows: vec![vec![String::new(); 4]],
                sum: Vec::new(),
                tall: VOTE_COUNT_FIELD_HEIGHT_MM,
            });
            parts.push(DocumentPart::paragraph(t("tally-dissent")));
        }
        parts.push(DocumentPart::paragraph(t("tally-hint")));
        parts
            .push(DocumentPart::Signs { words: ["tally-teller", "tally-scrutineer", "signing-chair"].map(t).to_vec() });
        self.head.build_sheet(parts)
    }
}

/// Shows the tally sheet: one block for each motion, and blank blocks for further ones.
pub(super) async fn show_vote_count_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let w = ctx.locale();
    let (_, mode) = loaded.body_and_mode()?;
    let path = loaded.place_path();
    let room = loaded.headcount(&rules.rules_in_force_at(&path, loaded.rules_effective_day(ctx.today)));
    let put = loaded.motions.iter().filter(|m| m.state != MotionState::Withdrawn);
    let mut motions: Vec<(String, String)> =
        put.map(|m| (m.current_wording().to_owned(), w.enum_label(m.ballot_mode))).collect();
    let spare = BLANK_MOTION_BLOCKS_PER_SHEET.saturating_sub(motions.len()).max(usize::from(motions.is_empty()));
    motions.extend(std::iter::repeat_with(|| (String::new(), String::new())).take(spare));
    let page = VoteCountSheetPage {
        needed: describe_quorum(&w, room, mode),
        motions,
        head: build_sheet_header(&loaded, "tally-title", &w, &ctx)?,
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "tally", page.to_vote_count_sheet()).await } else { Page(page).render_ok() }
}
