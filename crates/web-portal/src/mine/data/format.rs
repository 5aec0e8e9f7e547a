//! Formats each kind of personal data as text, for the page and both exports.

use super::load::OwnPersonalData;
use app::Locale;
use civic::people::account::AccountKind;
use civic::people::resident::placeholder_adulthood_date;
use civic::persons::{MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use store::RowWithExtraColumn;
use store::persons::distinct_data_kinds;
use web::RequestContext;
use web::parts::notification;
use web_people::quiet_hours;
use web_works::build::contribution;

/// One kind of personal data on the "my data" page: its heading, its rows and their retention period.
pub(super) struct PersonalDataKindView {
    pub holding: PersonalDataKind,
    pub label: String,
    pub lines: Vec<String>,
    pub until: String,
}

/// Builds a view without rows for each kind of personal data accepted by the filter `wanted`. The result is the same
/// whatever the user has done on the site.
pub(super) fn build_data_kind_views(
    ctx: &RequestContext,
    wanted: impl Fn(&PersonalDataColumns) -> bool,
) -> Vec<PersonalDataKindView> {
    let w = ctx.locale();
    let staff = ctx.signed.as_ref().is_some_and(|signed| signed.account_kind == AccountKind::Staff);
    let view = |one: PersonalDataColumns| {
        let (key, days) = one.until.translation_key_and_days();
        let until = days.map_or_else(|| w.t(key), |days| w.t1(key, "days", i64::from(days)));
        PersonalDataKindView { holding: one.holding, label: w.enum_label(one.holding), lines: Vec::new(), until }
    };
    let of_staff = |one: &PersonalDataColumns| {
        matches!(
            one.holding,
            PersonalDataKind::DigestPhone
                | PersonalDataKind::Office
                | PersonalDataKind::Standing
                | PersonalDataKind::HeldText
        ) || one.holding == PersonalDataKind::Credential
    };
    distinct_data_kinds().into_iter().filter(|one| wanted(one) && (staff || !of_staff(one))).map(view).collect()
}

/// The three sections of the "my data" page.
pub(super) struct MyDataSections {
    /// Kinds of data with rows that the current session may see.
    pub listed: Vec<PersonalDataKindView>,
    /// Kinds of data that are described without listing any rows, because they cannot be looked up by person.
    pub described: Vec<PersonalDataKindView>,
    /// Kinds of data whose rows are hidden if they are older than the current sign-in method. Listed whether or not
    /// such rows exist.
    pub earlier: Vec<PersonalDataKindView>,
}

/// These rows carry the day on which the vote or survey began, not the day on which the person took part.
const KINDS_DATED_BY_START: [PersonalDataKind; 7] = {
    use PersonalDataKind::{Answers, Ballot, Lot, Statement, Survey, SurveyNumber, Volunteer};
    [Ballot, Answers, Statement, Volunteer, Lot, Survey, SurveyNumber]
};

impl MyDataSections {
    pub(super) fn build(ctx: &RequestContext, kept: &OwnPersonalData) -> Self {
        let w = ctx.locale();
        let mut listed = build_data_kind_views(ctx, |one| one.sight != MyDataPageVisibility::Described);
        for one in &mut listed {
            one.lines = format_entity_data_lines(ctx, kept, one.holding);
            for (_, row) in kept.rows.found.iter().filter(|(kind, _)| kind.holding == one.holding) {
                let mut day = w.format_full_day(&row.begun.day(&ctx.zone));
                if KINDS_DATED_BY_START.contains(&one.holding) {
                    day = w.t1("data-began-on", "day", day);
                }
                let state = row.state.as_deref().map(|key| w.t(key));
                let words = row.words.clone().filter(|words| !words.is_empty());
                let voice = kept.rows.spoken.contains(&row.id).then(|| w.t("data-voice"));
                one.lines.push(join_optional_line_parts(&w, &day, &[&row.title, &words, &voice, &state]));
            }
        }
        listed.retain(|one| !one.lines.is_empty());
        Self {
            listed,
            described: build_data_kind_views(ctx, |one| one.sight == MyDataPageVisibility::Described),
            earlier: build_data_kind_views(ctx, |one| {
                one.sight == MyDataPageVisibility::OlderSignIn && kept.rows.resident.is_some()
            }),
        }
    }
}

fn join_optional_line_parts(w: &Locale, first: &str, rest: &[&Option<String>]) -> String {
    let add = |text: String, part: &str| {
        if text.ends_with(['。', '！', '？']) { text + part } else { w.join_list(&[&text, part]) }
    };
    rest.iter().filter_map(|part| part.as_deref()).fold(first.to_owned(), add)
}

fn format_rows_as_lines<T>(rows: &[T], say: impl Fn(&T) -> String) -> Vec<String> {
    rows.iter().map(say).collect()
}

/// Formats the user's rows of one kind of personal data, for the kinds that are loaded as full entities.
fn format_entity_data_lines(ctx: &RequestContext, kept: &OwnPersonalData, holding: PersonalDataKind) -> Vec<String> {
    let (w, rows, account) = (ctx.locale(), &kept.rows, &kept.account);
    match holding {
        PersonalDataKind::Name => format_rows_as_lines(rows.resident.as_slice(), |one| {
            let age = if Some(one.adult_from) == placeholder_adulthood_date() {
                w.t("data-adult-long")
            } else {
                w.t1("data-adult-from", "day", w.format_full_day(&one.adult_from))
            };
            w.join_list(&[&one.name, &age])
        }),
        PersonalDataKind::NameRequest => format_rows_as_lines(rows.asked.as_slice(), |one| one.name.clone()),
        PersonalDataKind::Membership => format_rows_as_lines(&kept.memberships, |one| {
            let from = w.format_full_day(&one.from);
            let time = match one.until {
                None => w.t1("data-since", "from", from),
                Some(until) => w.t2("data-from-until", "from", from, "until", w.format_full_day(&until)),
            };
            let home = one.household.as_deref().unwrap_or_default();

            w.t3("data-membership-text", "kind", &one.kind, "place", format!("{} {home}", one.place), "time", time)
        }),
        PersonalDataKind::SignIn => {
            let name = account.name.as_ref().map(|name| format!("{} {name}", w.t("data-account-name")));
            let login = account.login.as_ref().filter(|_| account.kind == AccountKind::Staff);
            let login = login.map(|login| format!("{} {login}", w.t("data-login")));
            vec![join_optional_line_parts(&w, &w.enum_label(account.kind), &[&account.phone, &name, &login])]
        }
        PersonalDataKind::QuietHours if account.phone.is_some() => {
            vec![quiet_hours::format_quiet_hours(kept.quiet_hours, &w)]
        }
        PersonalDataKind::Card => format_rows_as_lines(&rows.cards, |one| {
            w.t2("data-card-text", "day", w.format_full_day(&one.issued), "state", w.enum_label(one.state))
        }),
        PersonalDataKind::Consent => {
            format_rows_as_lines(&build_consent_views(ctx, kept), |one| w.join_list(&[&one.what, &one.when]))
        }
        PersonalDataKind::Notification => {
            format_rows_as_lines(&rows.told, |one| notification::format_notification(&w, one))
        }
        PersonalDataKind::Need => format_rows_as_lines(&rows.needs, |one| {
            let head = w.t2("data-text-need", "day", w.format_full_day(&one.raised), "code", one.code.to_string());
            let voice = one.audio.map(|_| w.t("data-voice"));
            let (photo, point) = (one.photo.map(|_| w.t("data-photo")), one.point.map(|point| point.to_string()));
            join_optional_line_parts(
                &w,
                &head,
                &[&one.what, &voice, &photo, &point, &one.spot, &one.name, &one.phone, &one.reply],
            )
        }),
        PersonalDataKind::Caster if !rows.cast.is_empty() => vec![w.t1("data-cast-text", "n", rows.cast.len())],
        PersonalDataKind::Contribution => {
            format_rows_as_lines(&rows.contributions, |RowWithExtraColumn(one, project)| {
                let day = one.day_for_sorting().map(|day| w.format_full_day(&day)).unwrap_or_default();
                join_optional_line_parts(
                    &w,
                    &w.join_list(&[&day, &w.format_title(project), &contribution::describe_contribution(one, &w)]),
                    &[&one.conditions],
                )
            })
        }
        PersonalDataKind::Turn => format_rows_as_lines(&rows.turns, |one| {
            w.join_list(&[&w.format_full_day(&one.from), &one.title, &one.task])
        }),
        PersonalDataKind::Inspection => format_rows_as_lines(&rows.notes, |one| {
            let voice = one.audio.map(|_| w.t("data-voice"));
            let (photo, point) = (one.photo.map(|_| w.t("data-photo")), one.point.map(|point| point.to_string()));
            join_optional_line_parts(
                &w,
                &w.format_full_day(&one.noted_on),
                &[&Some(w.enum_label(one.finding)), &one.words, &voice, &photo, &point],
            )
        }),
        PersonalDataKind::HonourPause => format_rows_as_lines(rows.honour_pause.as_slice(), |until| {
            w.t1("honour-pause", "day", w.format_full_day(until))
        }),
        PersonalDataKind::Clearance => {
            format_rows_as_lines(&kept.named, |one| w.join_list(&[&one.sentence, &w.enum_label(one.state)]))
        }
        _ => Vec::new(),
    }
}

pub(super) struct ConsentView {
    pub id: String,
    pub what: String,
    pub wording: String,
    pub when: String,
    pub open: bool,
}

pub(super) fn build_consent_views(ctx: &RequestContext, kept: &OwnPersonalData) -> Vec<ConsentView> {
    let w = ctx.locale();
    kept.rows
        .consents
        .iter()
        .map(|given| {
            let day = w.format_full_day(&ctx.zone.local_day_of(given.consent.given));
            let helper = given.helper_name.clone().unwrap_or_else(|| {
                w.t(if given.consent.names_relative() { "relative-one" } else { "data-helper-gone" })
            });
            let open = given.consent.is_valid_at(ctx.now.max(given.consent.given));
            ConsentView {
                id: given.consent.id.to_string(),
                what: match given.consent.helper {
                    Some(_) => w.t1("data-consent-helper", "name", helper),
                    None => w.enum_label(given.consent.kind),
                },
                wording: given.wording.clone(),
                when: match given.consent.withdrawn {
                    _ if !open
                        && !given.consent.lasting
                        && given.consent.helper.is_some()
                        && given.consent.need.is_none() =>
                    {
                        w.t1("data-consent-over", "day", day)
                    }
                    None => w.t2("data-consent-given", "day", day, "way", w.enum_label(given.consent.way)),
                    Some(at) => {
                        w.t2("data-consent-ended", "day", day, "until", w.format_full_day(&ctx.zone.local_day_of(at)))
                    }
                },
                open,
            }
        })
        .collect()
}
