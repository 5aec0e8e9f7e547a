//! Holds the input of a form that was not accepted, so that the error page can show it and offer to resend it. The
//! input never appears in a URL and is never stored on the server. During a sign-in it travels in a signed hidden
//! field, so that only input that this site issued is offered for resending.

use super::form_state::FormState;
use super::layout::local_path_or_root;
use super::request_context::RequestContext;
use app::Error;
use civic::hex::encode_hex;
use civic::people::place::PlaceCode;
use civic::people::sign_in::hmac_length_prefixed_parts;
use subtle::ConstantTimeEq;
use uuid::Uuid;

/// The hidden field that carries a form through the sign-in.
pub const PENDING_FORM_FIELD_NAME: &str = "carried";

/// Secret fields: a form with one of them is never echoed.
pub(crate) const SECRET_FIELDS: &[&str] = &["password", "again", "old", "code", "card", "proof", "api_key", "secret"];

/// Fields that are not kept with a submitted form, because the framework generates them again.
const FRAMEWORK_FIELDS: &[&str] = &["form", "csrf", PENDING_FORM_FIELD_NAME];

/// A submitted form, kept in memory so that it can be echoed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmittedForm {
    /// The path and query to which the form was sent.
    to: String,
    /// The form's idempotency key.
    form: String,
    /// The CSRF token that came with the form.
    csrf: String,
    /// The submitted values.
    pairs: Vec<(String, String)>,
    /// Whether the form had files, which must be picked again.
    files: bool,
    /// Whether the body was read completely.
    whole: bool,
}

/// What the error page offers to do with a submitted form.
pub(crate) enum ResendOption {
    /// Only show the input, without offering to resend it.
    Read,
    /// Resend the form to the same URL.
    Again { key: String, csrf: String },
    /// Sign in, then resend the form.
    SignIn,
}

/// The values to show to the user: text and numbers, without ids and tokens.
pub fn list_displayable_values(pairs: &[(String, String)]) -> Vec<&str> {
    let token = |v: &str| v.chars().all(|c| c.is_ascii_lowercase() || c == '_') || v == "1";
    let machine = |v: &str| Uuid::try_parse(v).is_ok() || PlaceCode::parse(v).is_some() || token(v);
    let values = pairs
        .iter()
        .filter(|(name, _)| !name.ends_with("kept") && !name.starts_with("map_") && !name.starts_with("ask-"))
        .filter(|(name, _)| name != crate::SHOWN_FIELD)
        .map(|(_, value)| value.trim());
    values.filter(|value| !value.is_empty() && !machine(value)).collect()
}

impl SubmittedForm {
    /// Captures a request's form; `None` if there is nothing to echo, or it holds something that must not be shown.
    pub(super) fn capture_from_request(ctx: &RequestContext, fields: &FormState, whole: bool) -> Option<Self> {
        let mut pairs: Vec<_> =
            fields.pairs().iter().filter(|(name, _)| !FRAMEWORK_FIELDS.contains(&name.as_str())).cloned().collect();
        let secret = pairs.iter().any(|(name, _)| SECRET_FIELDS.contains(&name.as_str()));
        let mut files = fields.files().iter().any(|upload| !upload.bytes.is_empty());
        // A pasted table may hold columns that must never be displayed, so drop it. Like a file, it must be submitted
        // again.
        for (_, text) in
            pairs.iter_mut().filter(|(name, text)| name == "table" || (name == "people" && text.contains('\t')))
        {
            let shown = civic::people::table::mask_text_if_safe_to_echo(text);
            files |= shown.is_none();
            *text = shown.unwrap_or_default();
        }
        if secret || (!files && pairs.iter().all(|(_, value)| value.trim().is_empty())) {
            return None;
        }
        let (form, csrf) = (fields.value("form").to_owned(), fields.value("csrf").to_owned());
        Some(Self { to: ctx.here.clone(), form, csrf, pairs, files, whole })
    }

    pub(crate) fn displayable_values(&self) -> Vec<&str> {
        list_displayable_values(&self.pairs)
    }
    /// The fields to include when the form is resent.
    pub fn pairs(&self) -> &[(String, String)] {
        &self.pairs
    }
    /// The URL to which the form was sent.
    pub(crate) fn target_url(&self) -> &str {
        &self.to
    }
    /// Whether files have to be picked again.
    pub(crate) const fn has_files(&self) -> bool {
        self.files
    }

    /// Chooses what the error page offers. A resend is offered only where it can help, and only if the form came from
    /// one of our pages as far as can be known.
    pub(super) fn resend_option(&self, ctx: &RequestContext, error: &Error) -> ResendOption {
        let key = self.form.clone();
        // A session that could not be loaded still has a valid CSRF token, so keep the token that came with the form.
        let csrf = if ctx.signed.is_some() { ctx.csrf_token() } else { self.csrf.clone() };
        match error {
            _ if !self.whole || self.to.starts_with("/api/") => ResendOption::Read,
            Error::SignIn if ctx.own_page => ResendOption::SignIn,
            Error::Stale if ctx.own_page => ResendOption::Again { key, csrf },
            // The idempotency key was already used by a submission with different content, so resend with a new key.
            Error::Reused { .. } => {
                ResendOption::Again { key: FormState::empty(&ctx.app).value("form").to_owned(), csrf }
            }
            Error::Store(store::Error::Missing) => ResendOption::Read,
            Error::Store(_) | Error::Internal(_) | Error::TooMany | Error::TooSlow => ResendOption::Again { key, csrf },
            _ => ResendOption::Read,
        }
    }

    /// Serialises and signs the form as a hidden field for the sign-in.
    pub(crate) fn seal(&self, ctx: &RequestContext) -> String {
        let text = serde_json::json!([self.to, self.form, self.files, self.pairs]).to_string();
        format!("{}{text}", sign_text(ctx, &text))
    }

    /// Verifies and parses the output of `seal`; `None` if this site did not issue it.
    pub fn from_signed_string(ctx: &RequestContext, sealed: &str) -> Option<Self> {
        let (marked, text) = sealed.split_at_checked(64)?;
        if !bool::from(sign_text(ctx, text).as_bytes().ct_eq(marked.as_bytes())) {
            return None;
        }
        let (to, form, files, pairs): (String, String, bool, Vec<(String, String)>) =
            serde_json::from_str(text).ok()?;
        let own = local_path_or_root(&to) == to;
        own.then_some(Self { to, form, csrf: String::new(), pairs, files, whole: true })
    }

    /// The form's idempotency key.
    pub fn key(&self) -> &str {
        &self.form
    }
}

fn sign_text(ctx: &RequestContext, text: &str) -> String {
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    encode_hex(&hmac_length_prefixed_parts(&secret, "wugong.sent.1", &[text.as_bytes()]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_field_for_a_secret_is_ever_shown_again() {
        let mut folders = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
            .unwrap()
            .map(|entry| entry.unwrap().path().join("templates"))
            .filter(|folder| folder.is_dir())
            .collect::<Vec<_>>();
        let mut found = 0;
        while let Some(folder) = folders.pop() {
            for entry in std::fs::read_dir(folder).unwrap() {
                let path = entry.unwrap().path();
                if path.is_dir() {
                    folders.push(path);
                    continue;
                }
                let source = std::fs::read_to_string(&path).unwrap();
                for call in ["field::password(form, \"", "field::once(form, \""] {
                    for rest in source.split(call).skip(1).filter(|_| !path.ends_with("parts/field.html")) {
                        let name = rest.split('"').next().unwrap();
                        assert!(SECRET_FIELDS.contains(&name), "{name} in {}", path.display());
                        found += 1;
                    }
                }
            }
        }
        assert!(found >= 4, "{found}");
    }
}
