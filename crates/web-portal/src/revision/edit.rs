//! The form 修改: every typed value of a page, with one reason for all that change.

use super::load::{RevisablePageContext, load_authorised_revisable_page};
use super::{find_hint, name_text_field};
use app::correction::{Field, FieldName, Scene};
use app::error::find_refusal;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::revision::value::{ValueInput, ValueReach};
use civic::revision::{REASON_CHARS_MAX, RevisablePageKind, RevisionRefusal};
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use store::{Tx, UnitOfWork};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, Texts, idempotent_write};

pub(super) const EDIT_TEXTS: Texts = Texts::public("reason text_# host_#")
    .signed("name_#")
    .private("value_#")
    .hosts("host_#")
    .in_templates("revision/edit");

/// Too short to be taken for a telephone number.
const NAME_NUMBERS: u64 = 100_000_000;

/// A field with its name in the form.
struct NamedField {
    name: String,
    /// Counts the records of its kind on the page, from 1.
    position: usize,
    field: Field,
}

struct FieldView {
    name: String,
    label: String,
    hint: String,
    input: ValueInput,
    choices: Vec<(String, String)>,
    /// The value and the reason of a field that cannot change.
    lock: Option<(String, String)>,
}

#[derive(Template)]
#[template(path = "revision/edit.html")]
struct EditPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    history: String,
    is_public: bool,
    fields: Vec<FieldView>,
}

/// The page's fields as one user may change them.
#[derive(Clone)]
struct Editor {
    scene: Scene,
    kind: RevisablePageKind,
    actions: Vec<Action>,
}

impl Editor {
    async fn load(ctx: &RequestContext, source: &RevisablePageContext) -> Result<Self> {
        let mut actions: Vec<_> = source.kind.list_correcting_actions().collect();
        if actions.len() > 1 {
            actions.retain(|action| ctx.is_allowed(*action, &source.place_path()));
        }
        Ok(Self { scene: source.load_scene(ctx).await?, kind: source.kind, actions })
    }

    /// A name tells the check of public texts how to read its field. It stays the same when other fields come or go.
    fn list_fields(&self, tx: &mut Tx<'_>) -> Result<Vec<NamedField>> {
        let mut subjects = BTreeMap::<EntityKind, Vec<Uuid>>::new();
        let mut fields = self.scene.list_fields(tx, self.kind)?;
        fields.retain(|field| self.actions.contains(&field.action.unwrap_or(self.kind.required_action())));

        let name = |field: Field| {
            let seen = subjects.entry(field.noun).or_default();
            if seen.last() != Some(&field.subject) {
                seen.push(field.subject);
            }

            let prefix = match field.name.reach() {
                ValueReach::Public => "text",
                ValueReach::Host => "host",
                ValueReach::Signed => "name",
                ValueReach::Unchecked => "value",
            };
            let key = (field.noun.as_str(), field.name.token(), seen.len());
            let number = BuildHasherDefault::<DefaultHasher>::default().hash_one(key) % NAME_NUMBERS;
            NamedField { name: format!("{prefix}_{number}"), position: seen.len(), field }
        };
        Ok(fields.into_iter().map(name).collect())
    }

    /// Saves the edited fields, each against what the one before it left. Returns whether one waits for a second post.
    fn save(&self, uow: &mut UnitOfWork<'_, '_>, typed: &FormState, reason: &str) -> Result<bool> {
        let mut fields = self.list_fields(uow.tx)?;
        fields.retain(|named| typed.all_values(&named.name).next().is_some());
        let names: Vec<_> = fields.iter().map(|named| named.name.as_str()).collect();
        typed.read_shown().only(&names).check(&list_values(&fields))?;

        let mut is_asked = false;
        for name in names.into_iter().filter(|name| typed.has_edited(name)) {
            let fresh = self.list_fields(uow.tx)?.into_iter().find(|named| named.name == name);
            let field = fresh.ok_or(RevisionRefusal::Outdated).refuse()?.field;
            is_asked |= self.scene.correct(uow, field, typed.value(name), reason)?;
        }

        if uow.written_audit_entries().is_empty() {
            return Err(RevisionRefusal::Same).refuse();
        }
        Ok(is_asked)
    }
}

fn list_values<'f>(fields: impl IntoIterator<Item = &'f NamedField>) -> FormState {
    fields.into_iter().fold(FormState::default(), |form, named| form.with_value(&named.name, &named.field.value))
}

fn build_view(named: &NamedField, has_siblings: bool, form: &FormState, w: &Locale) -> FieldView {
    let field = &named.field;
    let noun = format!(
        "{}{}",
        w.enum_label(field.noun),
        if has_siblings { named.position.to_string() } else { String::new() }
    );
    let (label, hint) = match field.name {
        FieldName::Text(text) => (name_text_field(w, field.noun, Some(text.field)), None),
        FieldName::Value(value) => (w.enum_label(value), find_hint(value, w)),
    };

    // What she typed stays in its field, even if that was locked meanwhile.
    let obstacle = field.obstacle().filter(|_| form.error_for(&named.name).is_none());
    FieldView {
        name: named.name.clone(),
        label: w.t2("revision-label", "noun", noun, "field", label),
        hint: hint.unwrap_or_default(),
        input: field.name.input(),
        choices: field.choices.iter().map(|choice| (choice.clone(), choice.clone())).collect(),
        lock: obstacle.map(|obstacle| (field.value.clone(), w.enum_label(obstacle))),
    }
}

async fn build_page(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    editor: Editor,
    sent: Option<FormState>,
) -> Result<Page<EditPage>> {
    let fields = ctx.read_transaction(move |tx| editor.list_fields(tx)).await?;
    let opened = FormState::empty(&ctx.app)
        .showing(&list_values(fields.iter().filter(|named| named.field.obstacle().is_none())));
    let form = sent.map_or_else(|| opened.clone(), |sent| sent.completed_from(&opened));

    source.log_access(ctx);
    let w = ctx.locale();
    let has_siblings = |noun| fields.iter().any(|named| named.field.noun == noun && named.position > 1);
    Ok(Page(EditPage {
        layout: PageLayout::for_place(ctx, &source.ancestors).with_matter(&source.matter),
        fields: fields.iter().map(|named| build_view(named, has_siblings(named.field.noun), &form, &w)).collect(),
        about: source.describe(&w),
        back: source.back.clone(),
        history: source.here.clone(),
        is_public: source.kind.reading_action() == Action::ReadPublic,
        form,
    }))
}

pub(super) async fn show_edit_form(ctx: RequestContext, Path((kind, key)): Path<(String, String)>) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    source.permitted_editor_role(&ctx).ok_or(Error::Forbidden)?;

    build_page(&ctx, &source, Editor::load(&ctx, &source).await?, None).await?.render_ok()
}

/// Runs the rule of each edited field, so that all their errors show at once, each at its own field.
async fn check_fields(ctx: &RequestContext, editor: Editor, form: &mut FormState) -> Result<()> {
    let typed = form.clone();
    let check = move |tx: &mut Tx<'_>| {
        let mut refusals = Vec::new();
        for NamedField { name, field, .. } in
            editor.list_fields(tx)?.into_iter().filter(|named| typed.has_edited(&named.name))
        {
            refusals.extend(
                find_refusal(field.check(&editor.scene, typed.value(&name).trim()))?.map(|refusal| (name, refusal)),
            );
        }
        Ok(refusals)
    };

    for (name, refusal) in ctx.read_transaction(check).await? {
        form.add_error(&name, ctx.locale().refusal_message(&refusal, &ctx.today));
    }
    Ok(())
}

pub(super) async fn submit_edit_form(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    let role = source.permitted_editor_role(&ctx).ok_or(Error::Forbidden)?;
    let editor = Editor::load(&ctx, &source).await?;

    let reason = form.parse_single_line_text("reason", REASON_CHARS_MAX, &ctx.locale());
    check_fields(&ctx, editor.clone(), &mut form).await?;

    if let Some(reason) = reason.filter(|_| form.is_valid()) {
        // A text that she left alone is not written, so the check of public texts must not stop at it.
        let is_left_alone = |name: &str| name.ends_with(|last: char| last.is_ascii_digit()) && !form.has_edited(name);
        let edits =
            FormState::from_pairs(form.pairs().iter().filter(|(name, _)| !is_left_alone(name)).cloned().collect());

        let (writer, typed, history) = (editor.clone(), form.clone(), source.here.clone());
        let written = idempotent_write(&ctx, Some(role), &edits, move |uow| {
            let is_asked = writer.save(uow, &typed, &reason)?;
            let public_matter =
                writer.scene.origin.matter.filter(|_| writer.kind.reading_action() == Action::ReadPublic);
            public_matter.map(|id| uow.touch_matter_last_activity(id)).transpose()?;

            Ok(format!("{history}?done={}", if is_asked { "asked" } else { "1" }))
        })
        .await;

        // A record's rule names the fields of its own form.
        let written = written.map_err(|error| match find_refusal::<()>(Err(error)) {
            Ok(refusal) => refusal.map_or(Error::Malformed, |refusal| Error::refused_at(&refusal, "form")),
            Err(error) => error,
        });
        if let Some(done) = form.catch_refusal_as_field_error(written, "form", &ctx)? {
            return Ok(done);
        }
    }
    build_page(&ctx, &source, editor, Some(form)).await?.render_unprocessable()
}
