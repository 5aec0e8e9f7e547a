//! The strip that guides a visitor through the demo's tour, and the examples that it offers.

use crate::RequestContext;
use app::Lang;
use axum::response::Response;
use civic::id::DoorstepId;
use civic::lifecycle::code::ReceiptCode;
use civic::token::StrEnum;
use serde_json::json;

civic::str_enum! {
    pub enum TourStep = "tour-step" {
        Raise = "raise",
        Answer = "answer",
        Talk = "talk",
        Job = "job",
        Done = "done",
        Approve = "approve",
        Check = "check",
        Pay = "pay",
        Verdict = "verdict",
        End = "end",
    }
}

/// Where a visitor stands. Only the browser keeps it.
pub struct TourPosition {
    pub step: TourStep,
    /// The finished job whose photos the examples borrow.
    pub pictures: DoorstepId,
    pub slip: Option<ReceiptCode>,
    /// Whether the visitor asked for the next step and got the same or an earlier one.
    pub is_repeated: bool,
}

impl TourPosition {
    /// Pages without a session are cached for everybody, and so never show the tour.
    pub fn from_cookie(ctx: &RequestContext) -> Option<Self> {
        let mut parts = (ctx.app.setup().demo && ctx.signed.is_some()).then(|| ctx.cookie("tour"))??.split('.');
        Some(Self {
            step: TourStep::parse(parts.next()?)?,
            pictures: DoorstepId::parse(parts.next()?)?,
            slip: ReceiptCode::parse(parts.next()?).ok(),
            is_repeated: parts.next() == Some("true"),
        })
    }

    pub fn store_in_cookie(&self, ctx: &RequestContext, response: &mut Response) {
        let slip = self.slip.map(|code| code.to_digit_string()).unwrap_or_default();
        let value = format!("{}.{}.{slip}.{}", self.step.as_str(), self.pictures, self.is_repeated);
        crate::set_cookie(&ctx.app, response, ("tour", value), None);
    }

    fn build_example(&self, ctx: &RequestContext) -> serde_json::Value {
        let w = ctx.locale();
        let chinese = ctx.app.locale(Lang::Zh);
        let photo = |n| format!("/doorstep/{}/photo/{n}", self.pictures);

        let (form, values) = match self.step {
            TourStep::Raise => {
                ("/need", json!({ "what": w.t("tour-example-need"), "concern": "ordinary", "who": "anonymous" }))
            }
            TourStep::Answer => (
                "/sort",
                json!({
                    "outcome": "discuss", "title": w.t("tour-example-title"), "reply": w.t("tour-example-reply"),
                }),
            ),
            TourStep::Talk => ("/talks/new", json!({ "point_0": w.t("tour-example-point"), "agreed": "1" })),
            TourStep::Job => (
                "/job",
                json!({
                    "doer": chinese.t("demo-text-committee"), "due": ctx.today.plus_days(10).to_string(),
                    "estimate": "600", "before": photo(1),
                    "title": civic::build::job::name_job(&w.t("tour-example-point")), "is_agreed": "1",
                }),
            ),
            TourStep::Done => (
                "/done",
                json!({
                    "after": photo(2), "photos": format!("{}\n¥600", w.t("tour-example-payee")), "purse": "",
                    "payee": w.t("tour-example-payee"), "witness": w.t("tour-example-witness"),
                    "keeper": chinese.t("demo-text-council"), "beneficiaries": w.t("tour-example-beneficiaries"),
                    "note": w.t("tour-example-note"),
                }),
            ),
            TourStep::Pay => ("/pay", json!({ "till": "", "reference": format!("ZZ{}", ctx.today) })),
            TourStep::Approve | TourStep::Check | TourStep::Verdict | TourStep::End => ("", json!({})),
        };
        json!({ "form": form, "values": values })
    }
}

#[derive(Clone, Debug)]
pub struct TourStrip {
    pub heading: String,
    pub text: String,
    /// The JSON that `tour.ts` reads.
    pub example: String,
    pub is_last: bool,
    pub is_repeated: bool,
}

impl TourStrip {
    pub(crate) fn for_request(ctx: &RequestContext) -> Option<Self> {
        let position = TourPosition::from_cookie(ctx)?;
        let w = ctx.locale();
        let n = TourStep::ALL.iter().position(|step| *step == position.step)? + 1;

        Some(Self {
            heading: format!("{n}/{} {}", TourStep::ALL.len(), w.enum_label(position.step)),
            text: w.t(&format!("tour-text-{}", position.step.as_str())),
            example: position.build_example(ctx).to_string(),
            is_last: position.step == TourStep::End,
            is_repeated: position.is_repeated,
        })
    }
}
