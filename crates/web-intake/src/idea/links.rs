//! Page sections that show an idea's links: on its receipt (slip) page, on its staff page, and on a matter's page.

use app::lifecycle::matter::page_data::MatterPageData;
use app::{Error, Locale, Result};
use askama::Template;
use civic::intake::idea::{IdeaLinks, check_can_become_option};
use civic::intake::need::{AdoptionDecision, Need, NeedEntryPoint};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{DISCUSSION_STATES, Matter};

use store::Tx;
use store::intake::idea::{self, ListedIdea, OptionCreatedFromIdea};
use store::lifecycle::matter;
use web::{FormState, ListItemLinkView, RequestContext};

/// Maximum number of ideas on a matter's page. The public list of ideas has the rest.
const IDEAS_PER_MATTER_MAX: usize = 10;

#[derive(Template)]
#[template(path = "intake/idea/links.html")]
struct IdeaLinksPartial {
    heading: String,
    lines: Vec<ListItemLinkView>,
    /// The button's URL and label.
    button: Option<(String, String)>,
}

impl IdeaLinksPartial {
    fn render_html(&self) -> Result<String> {
        if self.lines.is_empty() && self.button.is_none() {
            return Ok(String::new());
        }
        self.render().map_err(|error| Error::Internal(error.to_string()))
    }
}

/// Finds the public matter named in the idea form's `about` field, following a merge.
pub fn find_target_matter(tx: &mut Tx<'_>, form: &FormState) -> Result<Option<Matter>> {
    let Some(number) = PublicNumber::parse(form.value("about")).ok().filter(|_| form.has_value("door", "idea")) else {
        return Ok(None);
    };
    match matter::get_by_number(tx, &number) {
        Ok(named) => Ok(Some(matter::get_following_merge(tx, named.id)?)),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// Prefills the form with the matter named in the query string.
pub async fn prefill_target_matter(ctx: &RequestContext, asked: &FormState, form: FormState) -> Result<FormState> {
    if asked.value("about").is_empty() {
        return Ok(form);
    }
    let asked = asked.clone();
    Ok(
        match ctx
            .read_transaction(move |tx| find_target_matter(tx, &asked))
            .await?
            .and_then(|one| one.number.zip(one.title))
        {
            Some((number, title)) => form.with_value("about", number.to_string()).with_value("about_title", title),
            None => form,
        },
    )
}

/// The sentence that says which option an idea became, and whether that was chosen.
pub fn describe_idea_outcome(became: &OptionCreatedFromIdea, w: &Locale) -> String {
    w.t2("idea-became", "option", &became.title, "fate", w.enum_label(became.fate))
}

pub(crate) fn link_named_matter(matter: &idea::NamedMatter, name: String, note: &str, w: &Locale) -> ListItemLinkView {
    let text = w.join_list(&[note, &app::lifecycle::matter::format_status(matter.status, w)]);
    ListItemLinkView { href: format!("/m/{}", matter.number), name, text }
}

/// Builds links to the idea's option and to the matter for which it was submitted.
pub(crate) fn build_idea_links(one: &ListedIdea, w: &Locale) -> Vec<ListItemLinkView> {
    let became = one
        .became
        .as_ref()
        .map(|became| link_named_matter(&became.matter, describe_idea_outcome(became, w), &became.matter.title, w));
    let given =
        one.given_for.as_ref().filter(|given| one.became.as_ref().is_none_or(|became| became.matter != **given));
    let given =
        given.map(|given| link_named_matter(given, w.t1("idea-given-for", "title", &given.title), &given.number, w));
    became.into_iter().chain(given).collect()
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum IdeaReader {
    SlipHolder,
    /// `prepares` adds the button that turns the idea into an option.
    Staff {
        prepares: bool,
    },
}

/// Renders the links for an idea's receipt or staff page; empty for other needs.
pub async fn render_idea_links_for_need(ctx: &RequestContext, need: &Need, reader: IdeaReader) -> Result<String> {
    let prepares = reader == IdeaReader::Staff { prepares: true };
    if need.door != NeedEntryPoint::Idea {
        return Ok(String::new());
    }
    let (id, w) = (need.id, ctx.locale());
    let Some(one) = ctx.read_transaction(move |tx| Ok(idea::list_related_ideas(tx, id.uuid())?)).await?.pop() else {
        return Ok(String::new());
    };
    if let Some(IdeaLinks { id, proposal: Some(own), .. }) =
        ctx.read_transaction(move |tx| Ok(idea::find_by_need(tx, id)?)).await?
    {
        let was_refused = need.adoption == Some(AdoptionDecision::NotAdopted) && one.became.is_some();
        let fate = IdeaLinksPartial {
            heading: w.t(if was_refused { "proposal-option-after-refusal" } else { "idea-where" }),
            lines: build_idea_links(&one, &w),
            button: None,
        };
        return Ok(crate::proposal::render_proposal_state(ctx, need, id, &own, reader)? + &fate.render_html()?);
    }
    if need.is_confidential() {
        return Ok(String::new());
    }
    let may = prepares && check_can_become_option(need, one.became.as_ref().map(|became| became.fate)).is_ok();
    let button = may.then(|| (format!("/needs/{id}/option"), w.t("idea-to-option")));
    IdeaLinksPartial { heading: w.t("idea-where"), lines: build_idea_links(&one, &w), button }.render_html()
}

/// Renders the ideas section of a public matter's page. `ancestors` is its place and ancestors.
pub async fn render_matter_ideas(ctx: &RequestContext, loaded: &MatterPageData) -> Result<String> {
    let MatterPageData { matter, ancestors, has, needs, .. } = loaded;
    let (id, w) = (matter.id, ctx.locale());
    let has_ideas = has.ideas || has.options_from_ideas || needs.iter().any(|one| one.door == NeedEntryPoint::Idea);
    let number = matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let mut lines = Vec::new();
    let ideas = if has_ideas {
        ctx.read_transaction(move |tx| Ok(idea::list_related_ideas(tx, id.uuid())?)).await?
    } else {
        Vec::new()
    };
    for one in ideas {
        let became = one.became.as_ref().filter(|became| became.matter.number == number);
        match (one.own.as_ref().filter(|_| one.need.is_public()), became) {
            (Some(_), _) if one.need.matter == id => lines.extend(build_idea_links(&one, &w)),
            (Some(published), became) => {
                let note = became.map_or_else(|| published.number.clone(), |became| describe_idea_outcome(became, &w));
                lines.push(link_named_matter(published, published.title.clone(), &note, &w));
            }
            // The idea is not published, but the option that it became is public, so show that.
            (None, Some(became)) => lines.push(ListItemLinkView {
                href: format!("/m/{number}/stages/decide"),
                name: w.t1("idea-option-from", "option", &became.title),
                text: w.enum_label(became.fate),
            }),
            (None, None) => {}
        }
    }
    lines.truncate(IDEAS_PER_MATTER_MAX);
    let at = ancestors.first().filter(|_| DISCUSSION_STATES.contains(&matter.plan));
    let button = at.map(|at| (format!("/need?at={}&door=idea&about={number}", at.code), w.t("idea-give-for")));
    IdeaLinksPartial { heading: w.t("idea-of-matter"), lines, button }.render_html()
}
