//! The page on which a county sets up its carrier, its WeChat account and its speech recogniser. It never shows a secret.

use app::blocking::run_blocking;
use app::connections::CountyServices;
use app::connections::carrier::{Carrier, CarrierAccount, CarrierCall};
use app::connections::speech::SpeechServer;
use app::connections::templates::CARRIER_TEMPLATES;
use app::connections::templates::{CODE_TEMPLATE, CarrierTemplate};
use app::connections::wechat::{WECHAT_ORIGIN, WechatAccount};
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::token::StrEnum;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const PARTS: [&str; 4] = ["aliyun", "tencent", "wechat", "speech"];
const VALUE_BYTES_MAX: usize = 200;

#[derive(Template)]
#[template(path = "operator/connections.html")]
struct ServicesPage {
    layout: PageLayout,
    form: FormState,
    part: &'static str,
    is_set: bool,
    /// The addresses that the operator allows for this part.
    origins: Vec<(String, String)>,
    wanted_origin: String,
    templates: Vec<TemplateView>,
    note: Option<String>,
}

struct TemplateView {
    name: &'static str,
    text: String,
    details: String,
}

impl ServicesPage {
    fn describe_daily_limit(&self) -> String {
        let limit = Carrier::parse(self.part).map(Carrier::default_daily_limit);
        limit.map(|limit| self.layout.w.t1("services-daily-limit", "n", limit)).unwrap_or_default()
    }

    fn list_template_options(&self) -> Vec<(String, String)> {
        self.templates
            .iter()
            .zip(1..)
            .map(|(one, n)| (one.name.to_owned(), format!("{n}. {:.16}…", one.text)))
            .collect()
    }

    fn is_at(&self, part: &str) -> bool {
        self.part == part
    }
}

fn parse_part(form: &FormState, all: &CountyServices) -> &'static str {
    PARTS
        .into_iter()
        .find(|part| form.has_value("part", part))
        .unwrap_or(all.carrier.as_ref().map_or(Carrier::Aliyun, |own| own.carrier).as_str())
}

fn find_fixed_origin(part: &str) -> Option<String> {
    Carrier::parse(part).map(Carrier::origin).or_else(|| (part == "wechat").then(|| WECHAT_ORIGIN.to_owned()))
}

fn list_origins(ctx: &RequestContext, part: &str) -> Vec<String> {
    let fits = |origin: &String| {
        PARTS.into_iter().find(|one| find_fixed_origin(one).is_none_or(|own| own == *origin)) == Some(part)
    };
    ctx.app.setup().services.list_origins().into_iter().filter(fits).collect()
}

/// The stored fields of one part, without its secret.
fn list_stored(all: CountyServices, part: &str) -> Option<Vec<(String, String)>> {
    let mut templates = Vec::new();
    let own = match part {
        "wechat" => all.wechat.map(|own| {
            vec![
                ("app_id", own.app_id),
                ("verification", own.verification),
                ("template", own.template),
                ("keywords", own.keywords.join(" ")),
            ]
        }),
        "speech" => all.speech.map(|own| vec![("origin", own.origin), ("model", own.model)]),
        _ => all.carrier.filter(|own| own.carrier.as_str() == part).map(|own| {
            templates.extend(own.templates.into_iter().map(|(name, id)| (format!("template-{name}"), id)));
            let exempt = if own.exempts_duty_phones { "1" } else { "" }.to_owned();
            vec![("key_id", own.key_id), ("app_id", own.app_id), ("signature", own.signature), ("exempt", exempt)]
        }),
    };
    Some(own?.into_iter().map(|(name, value)| (name.to_owned(), value)).chain(templates).collect())
}

fn build_page(
    ctx: &RequestContext,
    all: CountyServices,
    part: &'static str,
    form: FormState,
    note: Option<&str>,
) -> Page<ServicesPage> {
    let stored = list_stored(all, part);
    let list_templates = |carrier: Carrier| {
        CARRIER_TEMPLATES.map(|one| TemplateView {
            name: one.name,
            text: carrier.format_template(&one),
            details: carrier.describe_template(&one, &ctx.absolute_url_for(""), &ctx.locale()),
        })
    };
    Page(ServicesPage {
        layout: PageLayout::new(ctx),
        part,
        is_set: stored.is_some(),
        form: stored.into_iter().flatten().fold(form, |form, (name, value)| form.with_value(&name, value)),
        origins: list_origins(ctx, part).into_iter().map(|origin| (origin.clone(), origin)).collect(),
        wanted_origin: find_fixed_origin(part).unwrap_or_else(|| ctx.locale().t("services-origin")),
        templates: Carrier::parse(part).into_iter().flat_map(list_templates).collect(),
        note: note.map(|key| ctx.locale().t(key)),
    })
}

async fn load_services(ctx: &RequestContext) -> Result<CountyServices> {
    let key = ctx.app.code_hashing_secret(ctx.county.id);
    ctx.read_transaction(move |tx| Ok(CountyServices::load(tx, &key)?.unwrap_or_default())).await
}

pub(super) async fn show_services(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let all = load_services(&ctx).await?;
    let part = parse_part(&asked, &all);
    build_page(&ctx, all, part, FormState::empty(&ctx.app), asked.has_value("done", "1").then_some("services-saved"))
        .render_ok()
}

/// Reads an id or a key. `fallback` stands for an empty field, which is otherwise an error.
fn parse_token(form: &mut FormState, name: &str, fallback: Option<&str>, w: &Locale) -> String {
    let typed = form.value(name).trim().to_owned();
    if (typed.is_empty() && fallback.is_none())
        || typed.len() > VALUE_BYTES_MAX
        || !typed.chars().all(|c| c.is_ascii_graphic())
    {
        form.add_error(name, w.t("services-token-wrong"));
    }
    if typed.is_empty() { fallback.unwrap_or_default().to_owned() } else { typed }
}

fn parse_carrier(form: &mut FormState, carrier: Carrier, old: Option<&CarrierAccount>, w: &Locale) -> CarrierAccount {
    let (key_id, signature) = (
        parse_token(form, "key_id", None, w),
        form.value("signature").trim().replace(|c: char| c.is_control() || "【】".contains(c), ""),
    );
    if !(2..=12).contains(&signature.chars().count()) {
        form.add_error("signature", w.t("services-signature-hint"));
    }
    let ids = CARRIER_TEMPLATES.map(|one| {
        (
            one.name.to_owned(),
            parse_token(form, &format!("template-{}", one.name), (one.name != "code").then_some(""), w),
        )
    });
    CarrierAccount {
        secret: parse_token(
            form,
            "secret",
            old.filter(|old| old.carrier == carrier && old.key_id == key_id).map(|old| old.secret.as_str()),
            w,
        ),
        app_id: parse_token(form, "app_id", (carrier == Carrier::Aliyun).then_some(""), w),
        templates: ids.into_iter().filter(|(_, id)| !id.is_empty()).collect(),
        exempts_duty_phones: form.has_value("exempt", "1"),
        carrier,
        key_id,
        signature,
    }
}

fn parse_wechat(form: &mut FormState, old: Option<&WechatAccount>, w: &Locale) -> WechatAccount {
    let (app_id, template) = (parse_token(form, "app_id", None, w), parse_token(form, "template", Some(""), w));
    let keywords = app::connections::wechat::parse_keywords(form.value("keywords"));
    if keywords.as_ref().is_none_or(|keywords| keywords.is_empty() != template.is_empty()) {
        form.add_error("keywords", w.t("services-keywords-hint"));
    }
    WechatAccount {
        secret: parse_token(form, "secret", old.filter(|old| old.app_id == app_id).map(|old| old.secret.as_str()), w),
        verification: parse_token(form, "verification", Some(""), w)
            .trim_start_matches("MP_verify_")
            .trim_end_matches(".txt")
            .to_owned(),
        app_id,
        template,
        keywords: keywords.unwrap_or_default(),
    }
}

fn parse_speech(ctx: &RequestContext, form: &mut FormState, old: Option<&SpeechServer>) -> SpeechServer {
    let (origin, w) = (form.value("origin").to_owned(), &ctx.locale());
    if !list_origins(ctx, "speech").contains(&origin) {
        form.add_error("origin", w.t("field-choose"));
    }
    let kept = old.filter(|old| old.origin == origin).map_or("", |old| old.secret.as_str());
    SpeechServer {
        model: parse_token(form, "model", None, w),
        secret: parse_token(form, "secret", Some(kept), w),
        origin,
    }
}

async fn try_service(
    ctx: &RequestContext,
    all: CountyServices,
    part: &'static str,
    mut form: FormState,
) -> Result<Response> {
    let (phone, app, own, is_carrier) =
        (civic::text::parse_phone(form.value("phone")), ctx.app.clone(), all.clone(), Carrier::parse(part).is_some());
    let id = ctx.new_idempotency_key();
    let template = CarrierTemplate::find_by_name(form.value("tried")).unwrap_or(&CODE_TEMPLATE);
    let tried = run_blocking(move || {
        let client = &*app.setup().services;
        Ok::<_, Error>(match part {
            "wechat" => own.wechat.map(|account| account.fetch_token(client).map(drop)),
            "speech" => own.speech.map(|server| server.check(client)),
            _ => own.carrier.zip(phone).map(|(account, phone)| {
                CarrierCall { client, account: &account, id, message: &template.build_test_message(&phone) }
                    .send(app.now(), &mut app.entropy())
                    .map(drop)
            }),
        })
    });
    match tried.await? {
        Some(Ok(())) => {
            return build_page(
                ctx,
                all,
                part,
                form,
                Some(if is_carrier { "services-accepted" } else { "services-answers" }),
            )
            .render_ok();
        }
        Some(Err(error)) => form.add_error("secret", ctx.locale().t1("services-failed", "why", error.to_string())),
        None => form.add_error("phone", ctx.locale().t("services-phone-wrong")),
    }
    build_page(ctx, all, part, form, None).render_unprocessable()
}

pub(super) async fn update_service(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let role = ctx.authorise_at_any_place()?;
    let (old, w, keeps) = (load_services(&ctx).await?, ctx.locale(), !form.has_value("step", "remove"));
    let (part, mut new) = (parse_part(&form, &old), old.clone());
    if form.has_value("step", "try") {
        return try_service(&ctx, old, part, form).await;
    }
    match Carrier::parse(part) {
        Some(carrier) => new.carrier = keeps.then(|| parse_carrier(&mut form, carrier, old.carrier.as_ref(), &w)),
        None if part == "wechat" => new.wechat = keeps.then(|| parse_wechat(&mut form, old.wechat.as_ref(), &w)),
        None => new.speech = keeps.then(|| parse_speech(&ctx, &mut form, old.speech.as_ref())),
    }
    if !form.is_valid() || (keeps && list_origins(&ctx, part).is_empty()) {
        return build_page(&ctx, old, part, form, None).render_unprocessable();
    }
    let key = ctx.app.code_hashing_secret(ctx.county.id);
    idempotent_write(&ctx, role, &form, move |uow| {
        if serde_json::json!(CountyServices::load(uow.tx, &key)?.unwrap_or_default()) != serde_json::json!(old) {
            return Err(store::Error::Clash.into());
        }
        // Residents agreed to one account, and their ids mean nothing to another.
        if old.wechat.as_ref().map(|own| &own.app_id) != new.wechat.as_ref().map(|own| &own.app_id) {
            store::people::wechat_link::delete_all(uow.tx)?;
        }
        new.save(uow, &key).map(|()| format!("/operator/services?part={part}&done=1"))
    })
    .await
}
