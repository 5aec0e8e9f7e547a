//! A form that would write the first fact of a stage gives way to a note while the stage's conditions do not hold.

use app::Result;
use app::evaluate::MatterWithPlace;
use civic::stage::Stage;
use civic::token::StrEnum;
use store::lifecycle::stages::check_gate;
use web::{FormState, RequestContext};

pub(crate) struct ShutGate {
    pub(crate) why: String,
    /// The page that lists the stage's conditions.
    pub(crate) href: String,
}

/// A refused form stays on its page, so that nothing typed is lost.
pub(crate) async fn find_shut_gate(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    stage: Stage,
    form: &FormState,
) -> Result<Option<ShutGate>> {
    // A finished small matter has no conditions, which saves reading its progress.
    if about.matter.open_stage(stage, &[], &[]).is_ok() {
        return Ok(None);
    }

    let matter = about.matter.clone();
    let today = ctx.today;
    let entered = ctx.read_transaction(move |tx| Ok(check_gate(tx, &matter, stage, today)?)).await?;

    Ok(entered.err().filter(|_| form.is_valid()).map(|refusal| ShutGate {
        why: ctx.locale().refusal_message(&refusal, &today),
        href: format!("/m/{}/stages/{}", about.number(), stage.as_str()),
    }))
}
