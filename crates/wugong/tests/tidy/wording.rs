//! Every form says which of its text becomes public, so that none goes round the check of public texts.

use crate::{finds, none, tree};
use std::sync::LazyLock;
use web::Texts;

const WHERE: &str =
    "is declared neither public nor private, in its route's `Texts` or in PRIVATE_TEXT_FIELDS_BY_TEMPLATE";

static TEXTS: LazyLock<Vec<Texts>> =
    LazyLock::new(|| web::collect_properties(&site::routes()).values().filter_map(|route| route.texts).collect());

/// The text fields of the routes without public text, by template path prefix.
const PRIVATE_TEXT_FIELDS_BY_TEMPLATE: &[(&str, &str)] = &[
    ("people/hand_over/", "consent document phone remark"),
    ("operator/connections", "app_id model key_id verification template keywords signature name.as_str() phone"),
    ("cash/audit_bundle/", "seed"),
    ("cash/export/", "price document"),
    ("chat_list/", "list name said"),
    ("cash/month_end/till", "balance"),
    ("cash/month_end/agency", "went closing"),
    ("cash/levy/household", "amount number task reason asked_by q"),
    ("cash/levy/own", "amount"),
    ("cash/sharing/import", "ground"),
    ("cash/levy/checks", "reason q"),
    ("pile/rows", "asked_by"),
    ("intake/complaint/", "referred_to reply"),
    ("decide/conversation/answer", "text"),
    ("intake/danger/", "what phone"),
    // These fields stay on the phone in the offline meeting app. Those that become public are checked later, on the
    // page that merges the phones' notes.
    (
        "decide/kit_shell/",
        "chair recorder venue text by mover seconder teller scrutineer dissent units_area in_favour_area against_area abstained_area invalid_area",
    ),
    ("intake/need/form", "what where name phone"),
    ("intake/need/look-up", "code"),
    ("intake/need/comeback intake/need/private", "note who"),
    ("decide/objection/object", "text"),
    ("frame/outbox", "what where"),
    ("decide/objection/record", "text"),
    ("intake/open311/", "address jurisdiction"),
    ("decide/poll/", "sheets"),
    ("lifecycle/work/digest", "phone"),
    ("evaluate/answer", "words"),
    ("evaluate/keep", "sheets words"),
    ("manage/inspection/report", "words"),
    ("map/point", "numbers"),
    ("people/mine/data", "name"),
    ("people/roll/", "name label table people phone to approval"),
    ("people/sign_in/", "name phone card login"),
    ("people/visit_note/", "words"),
    ("people/helper/ask", "approval"),
    ("people/helper/relatives lifecycle/matter/follow", "phone"),
    ("people/standing/", "name login document people"),
    ("people/term/", "name"),
    ("programme/announcement/ask", "text phone"),
    ("intake/follow_up/", "phone"),
    ("week/", "phone"),
    ("moderation/", "reason words note answer"),
];

/// Fields whose name a template computes: the template, the expression, and the names that it stands for.
const COMPUTED: &[(&str, &str, &str)] = &[
    ("revision/edit", "row.name.as_str()", "text_1"),
    ("programme/programme/new", "due_field.as_str()", "due-0"),
    ("programme/programme/new", "funding_field.as_str()", "funding-0"),
    ("build/acceptance/new", "row.quantity", "quantity-1"),
    ("build/acceptance/new", "row.what", "defect-1-what"),
    ("build/acceptance/new", "row.owner", "defect-1-owner"),
    ("build/final_account/new", "row.quantity", "quantity-1"),
    ("build/final_account/new", "row.voucher", "voucher-1"),
    ("build/project/rows", "row.name", "line-1-name"),
    ("build/project/rows", "row.quantity", "line-1-quantity"),
    ("build/project/rows", "row.whose", "source-1-whose"),
    ("build/project/rows", "row.document", "source-1-document"),
    ("cash/month_end/agency", "line.fields.words", "words-1"),
    ("chat_list/list", "row.name.as_str()", "name"),
    ("chat_list/list", "row.said.as_str()", "said"),
    ("decide/kit/join", "one.field.as_str()", "said-1"),
    ("decide/resolution/batch", "one.who_field.as_str()", "who_acts1"),
    ("intake/need/batch", "row.title_field.as_str()", "title-1"),
    ("decide/panel/advice", "text.as_str()", "point_0"),
    ("evaluate/survey/jury_host", "reason.as_str()", "reason-0"),
    ("evaluate/survey/questions", "one.text_field.as_str()", "text-1"),
    ("evaluate/survey/words", "summary_field.as_str()", "summary-1"),
    ("evaluate/survey/words", "spot_field.as_str()", "spot-1-1"),
    ("evaluate/survey/words", "matter_field.as_str()", "matter-1"),
    ("evaluate/survey/words", "reason_field.as_str()", "reason-1"),
    ("people/term/sheet", "candidate.name_field.as_str()", "name"),
    ("decide/talk/new", "row[0].as_str()", "point_0"),
    ("decide/talk/new", "row[1].as_str()", "taken_by_0"),
];

/// The names of the fields of a template into which one types words. `q` is a search and is not kept.
fn text_fields(source: &str) -> Vec<&str> {
    let after = |start: &'static str| source.split(start).skip(1);
    let calls = ["field::text(", "field::area(", "field::input("].into_iter().flat_map(after);
    let inputs = after("<input").chain(after("<textarea")).filter_map(|rest| rest.split('>').next());
    let typed = inputs.filter(|tag| {
        !tag.contains("type=") || ["\"text\"", "\"tel\""].iter().any(|kind| tag.contains(&format!("type={kind}")))
    });
    let raw = typed.filter_map(|tag| tag.split(" name=\"").nth(1)?.split('"').next());
    let names = calls.filter_map(|rest| rest.split(',').nth(1)).map(|name| name.trim().trim_matches('"'));
    names.chain(raw).filter(|name| *name != "q").collect()
}

fn undeclared(page: &str, source: &str) -> Vec<String> {
    let declared = |field: &str| {
        let field =
            COMPUTED.iter().find(|(at, name, _)| page.starts_with(at) && *name == field).map_or(field, |one| one.2);
        let here = |pages: &str| pages.split_whitespace().any(|at| page.starts_with(at));
        TEXTS.iter().any(|form| here(form.templates) && form.field_visibility(field).is_some())
            || PRIVATE_TEXT_FIELDS_BY_TEMPLATE
                .iter()
                .any(|(at, names)| here(at) && names.split_whitespace().any(|name| name == field))
    };
    text_fields(source)
        .into_iter()
        .filter(|field| !declared(field))
        .map(|field| format!("{page}: {field} {WHERE}"))
        .collect()
}

#[test]
fn every_text_field_is_declared_public_or_private() {
    let pages = tree::texts(&["html"]).filter_map(|(file, text)| Some((tree::template_name(&file.path)?, text)));
    // These draw the fields of other forms.
    let own = pages.filter(|(page, _)| !page.starts_with("parts/") && *page != "moderation/stopped.html");
    none(&own.flat_map(|(page, text)| undeclared(page, text)).collect::<Vec<_>>());
}

/// The columns of free text that a removal does not reach, each list with its reason. A table alone stands for all its columns.
/// `*on` stands for every column whose name ends in that word.
const NOT_REMOVED: &[(&str, &str)] = &[
    ("a removal deletes all steps; an address is an id or a number", "step struck.address"),
    ("the program writes it for the operator",
     "taken_back.noun taken_back.public_parts last_delivery revocation.note diagnosis.report security_event.login security_event.address"),
    ("only those who keep or check the book read it", "bill.payees holding.holder holding.ground holding.end_ground"),
    ("the program writes it from ids, amounts and names of places", "month_end.pairs distribution.lines upkeep_award.scheme benefit.places"),
    ("the program writes it; its typed texts are rows of annual_report_quote", "annual_report.told annual_report_wording"),
    ("only the keepers of a meeting read it", "point.withheld_text point.withheld_by"),
    ("the program writes it: a token, a day, a code, a list of ids",
     "*on *day *until *from *since *state *kind *rule *post *code *digest *ids *mode *channel *channels *number *cover *frame
      *stage *pack resolution.ground project.ground levy.ground distribution.ground matter.ground matter.outcome resolution.ruling
      activity.open_to acceptance.level acceptance.verdict attendance claim.scheme claim.there settlement.scheme settlement.there contribution.sort
      option_note.verdict idea.desk idea.fault point.advice resource.side resource.trade resource.introductions annual_report.figures *figure
      contribution.tenure convocation.convener convocation.petition_by entry entry_salt attic_entry file honour.consent inspection.finding
      matter.categories matter.plan matter.build matter.manage matter.evaluate matter.share matter.phase matter.caveat status_count meeting.body meeting.form
      motion.item motion.outcome motion_count.base_of motion_count.measure motion_count.outcome need.via need.who need.affected
      backup_stamp heard_count need.category need.door remit.category referral.step referral.from_desk referral.rung
      need.desk need.sorting need.pressing need.adoption objection.outcome overview panel.changes panel_file conversation_file point.outcome
      poll.chosen poll.lot practice_base.theme practice_base.links prior_step.body project.nature project.purpose
      promise.source promise.shelf responsibility.subject responsibility.role
      bill.way bill.item bill.sign_order bill.refunds objection.decided_by
      levy.aim levy.changes levy.nature levy.proposer levy.rest_use due.opinion due.signed due.signer
      danger alert meeting.caller point.became
      cashbook cash_cell hold movement.item movement.cause movement.month till.digits
      month_end.month month_end.verdict month_end.agency_source month_end_till
      competence.affair motion.affair authorisation.affairs
      project_source.things final_account_income.things rectification.cause log_day log_state schema_version statement.fault survey.steps
      revision.noun revision.field survey.root survey.template survey.host survey.details
      survey_subject.evidence survey_subject.letters survey_theme.category task.evidence waiver.condition"),
    ("it is never public",
     "annex credential_key account caster clearance consent contribution.paper contribution.conditions contribution.receipt contribution.account_name
      contribution.reason conversation_answer digest_phone matter_follower form_key held_text household inspection.words job membership name_request need.what
      booking opening_cause operating_fault send_failure upload_choice wechat_link
      inbound_request outbound_request partner request_note jotting kit
      need.spot need.name need.phone objection.text phone_code poll_ballot poll_sheet question.text question.phone rate_limit
      bill_note bill.receipt bill.reference bill.voucher
      due.asked_by due_head receipt.task receipt.reason
      hand_over pile_photo second_count tick_sheet
      movement.reference month_end.agency_lines month_end.agency_left_out
      removal resident roll_import roll_import_row session standing subscription follow_up survey_choice survey_remark survey_tally visit_note"),
    ("a removal makes it anew from the texts", "listing look_alike look_alike_word matter_piece poll_file search_text wait"),
    ("decisions cite the digest of its text; the form checks title and source before they become public", "overlay"),
    ("the county replaces or removes the layer instead", "layer layer_piece"),
    ("it holds a number only, which its body deletes itself", "duty_phone"),
    ("an officer's signature for public money stays, as it does on paper", "bill.handler bill.checker bill.approver"),
    ("the operator sets it in a shell, and no page shows it", "county_setting"),
    ("the operator's, and a copy of the notice for a county that has no pages any more", "custody"),
    ("a place is renamed instead", "county place number_series"),
];

#[test]
fn a_removal_reaches_every_column_of_text_that_is_not_private() {
    let (reached, mut found) = (store::moderation::list_columns(), Vec::new());
    for table in tree::texts(&["sql"])
        .flat_map(|(_, sql)| crate::sql::with_added(sql))
        .filter(|table| !crate::sql::is_dropped(table))
    {
        for (name, _) in table.columns.iter().filter(|(_, definition)| definition.starts_with("TEXT")) {
            let (column, end) =
                (format!("{}.{name}", table.name), format!("*{}", name.rsplit('_').next().unwrap_or(name)));
            let mut excused = NOT_REMOVED.iter().flat_map(|(_, list)| list.split_whitespace());
            if !reached.contains(&column) && !excused.any(|one| one == column || one == table.name || one == end) {
                found.push(format!(
                    "{column} stands neither in crates/store/src/moderation/tables.rs nor in NOT_REMOVED"
                ));
            }
        }
    }
    none(&found);
}

#[test]
fn an_undeclared_text_field_is_found() {
    let source = r#"{{ field::text(f, "reason", x) }}{{ field::area(f, "more", x) }}<input type="text" name="raw"><input type="hidden" name="id">"#;
    finds(&undeclared("stage/gate.html", source), &["stage/gate.html: more ", "stage/gate.html: raw "]);
}
