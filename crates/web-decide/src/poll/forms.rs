//! The form that creates a priority vote.

use app::evaluate::MatterWithPlace;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{self as law, ParsedOptionLine, PollForm, PollOption, PollRefusal};
use civic::evaluate::survey::SamplingFrame;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::Tx;
use store::evaluate::survey;
use store::lifecycle::matter;
use web::parts::matter::parse_date_fields;
use web::small_counts::{PolledAudienceNotice, load_matter_with_audience};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "decide/poll/new.html")]
struct NewPollPage {
    circle: PolledAudienceNotice,
    layout: PageLayout,
    form: FormState,
    number: String,
    frames: Vec<(String, String)>,
}

async fn build_new_poll_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
) -> Result<Page<NewPollPage>> {
    let w = ctx.locale();
    Ok(Page(NewPollPage {
        circle: PolledAudienceNotice::load(ctx, about, Action::KeepPoll).await?,
        number: about.number(),
        frames: SamplingFrame::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

pub(super) async fn show_poll_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (about, _) = load_matter_with_audience(&ctx, &number, &asked).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("frame", SamplingFrame::Household.as_str())
        .with_value("from", ctx.today.to_string())
        .with_value("until", ctx.today.plus_days(10).to_string());
    build_new_poll_page(&ctx, &about, form).await?.render_ok()
}

/// Builds the options, replacing matter numbers with the matters' titles.
fn build_options_from_typed_lines(tx: &mut Tx<'_>, typed: &[ParsedOptionLine]) -> Result<Vec<PollOption>> {
    let one = |typed: &ParsedOptionLine| match typed {
        ParsedOptionLine::New(option) => Ok(option.clone()),
        ParsedOptionLine::Of(number, cost, note) => {
            let own = match matter::get_by_number(tx, number) {
                Err(store::Error::Missing) => {
                    let number = number.to_string();
                    return Err(Error::refused(&PollRefusal::NoSuchMatter { number }));
                }
                found => found?,
            };
            let title: String = own.title.unwrap_or_default().chars().take(law::OPTION_NAME_CHARS_MAX).collect();
            Ok(PollOption { name: title, cost: *cost, note: note.clone(), matter: Some(own.id) })
        }
    };
    typed.iter().map(one).collect()
}

pub(super) async fn create_poll(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, role) = load_matter_with_audience(&ctx, &number, &f).await?;
    let circle = web::small_counts::polled_place_id(&about);
    let w = ctx.locale();
    let (frame, given) = (f.parse_enum::<SamplingFrame>("frame", &w), parse_date_fields(&mut f, ["from", "until"], &w));
    let typed = law::parse_option_lines(f.value("options"));
    if let Err(refusal) = &typed {
        f.add_refusal_error(refusal, "options", &w, &ctx.today);
    }
    if let (Some(frame), Some([from, until]), Ok(typed)) = (frame, given, typed) {
        let id = about.matter.id;
        let sent = f.clone();
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.get(id)?;
            let form = PollForm {
                title: sent.value("title"),
                budget: sent.value("budget"),
                frame,
                decided_by: sent.value("decided_by"),
                from,
                until,
            };
            let invited = survey::count_eligible_respondents(uow.tx, circle, frame, uow.today)?;
            let with = (uow.new_id(), uow.now, uow.today);
            let made = law::create_poll(&own, &form, build_options_from_typed_lines(uow.tx, &typed)?, invited, with)?;
            let made = law::Poll { place: circle, ..made };
            uow.insert(&made, AuditVerb::Create)?;
            uow.touch_matter_last_activity(own.id)?;
            Ok(format!("/polls/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "options", &ctx)? {
            return Ok(done);
        }
    }
    build_new_poll_page(&ctx, &about, f).await?.render_unprocessable()
}
