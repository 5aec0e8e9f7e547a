//! Shows the invented names and texts of the demo's first matter and tour in English. A real county's texts are never translated.

use crate::RequestContext;
use app::Lang;
use axum::body::{Body, to_bytes};
use axum::http::header;
use axum::response::Response;

/// Longer texts stand before their beginnings.
const KEYS: [&str; 37] = [
    "demo-text-pond-need",
    "demo-text-pond-work",
    "demo-text-pond-thing",
    "demo-text-pond-who",
    "demo-text-lane-work",
    "demo-text-council",
    "demo-text-committee",
    "demo-text-hamlet",
    "demo-text-village",
    "demo-text-town",
    "demo-text-county",
    "demo-text-raised",
    "demo-text-bank",
    "demo-text-cash",
    "demo-text-shop",
    "demo-text-unknown",
    // The parts of the names in a list of doers.
    "demo-text-water",
    "demo-text-power",
    "demo-text-road",
    "demo-text-school",
    "demo-text-team",
    "demo-text-firm",
    "demo-text-chamber",
    "demo-text-government",
    "demo-text-office",
    "demo-text-group",
    "demo-text-intellectuals",
    "demo-text-strata",
    "demo-text-branch",
    "demo-text-supervision",
    "demo-text-any-council",
    "demo-text-hotline",
    "demo-text-gejia",
    "demo-text-dujia",
    "demo-text-shangwu",
    "demo-text-zhoujia",
    "demo-text-xiongjia",
];

fn is_han(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}

/// Translates a run of Chinese characters only if all of it is known, so that no sentence comes out half English.
fn translate_run(mut run: &str, texts: &[(String, String)]) -> Option<String> {
    let mut parts = Vec::new();
    while !run.is_empty() {
        let (rest, english) =
            texts.iter().find_map(|(chinese, english)| Some((run.strip_prefix(chinese)?, english)))?;
        parts.push(english.as_str());
        run = rest;
    }
    Some(parts.join(", "))
}

/// Leaves attributes and text areas alone, because forms send them back.
fn translate_html(html: &str, texts: &[(String, String)]) -> String {
    let mut translated = String::new();
    for piece in html.split_inclusive('<') {
        let Some((tag, text)) = piece.split_once('>').filter(|(tag, _)| !tag.starts_with("textarea")) else {
            translated.push_str(piece);
            continue;
        };

        translated.extend([tag, ">"]);
        for part in text.split_inclusive(|c| !is_han(c)) {
            let (run, end) = part.split_at(part.find(|c| !is_han(c)).unwrap_or(part.len()));
            translated.extend([translate_run(run, texts).as_deref().unwrap_or(run), end]);
        }
    }
    translated
}

pub(crate) async fn translate_response(ctx: &RequestContext, response: Response) -> Response {
    if !ctx.app.setup().demo || ctx.lang != Lang::En {
        return response;
    }

    let is_html =
        response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    let is_showcase = ctx.is_marked(crate::Mark::Showcase);
    if !is_html || !(is_showcase || crate::demo_tour::TourPosition::from_cookie(ctx).is_some()) {
        return response;
    }

    let texts = KEYS.map(|key| (ctx.app.locale(Lang::Zh).t(key), ctx.locale().t(key)));
    let (mut head, body) = response.into_parts();
    let html = to_bytes(body, usize::MAX).await.unwrap_or_default();
    head.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(head, Body::from(translate_html(&String::from_utf8_lossy(&html), &texts)))
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_whole_runs_outside_fields_are_translated() {
        let html = r#"<option value="柳塆">柳塆</option><p>柳塆的路</p><textarea>柳塆</textarea>"#;
        assert_eq!(
            super::translate_html(html, &[("柳塆".into(), "Liuwan".into())]),
            html.replace("柳塆</option", "Liuwan</option")
        );
    }
}
