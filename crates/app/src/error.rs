//! Handler errors. Every error page has a title, an explanation and a link to continue.

use civic::refusal::{RefusalKind, RefusalMessageValue, Refuse};
use http::StatusCode;
use pdf::document::PdfError;

/// The result of every handler.
pub type Result<T> = std::result::Result<T, Error>;

/// The log target of the event that gives the kind and key of each refusal that is shown.
pub const REFUSAL_LOG_TARGET: &str = "refusal";

/// A domain rule's refusal (from `civic`), ready to be rendered in any language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusalMessage {
    /// The kind, which selects the HTTP status.
    pub kind: RefusalKind,
    /// The translation key of the message.
    pub key: &'static str,
    /// The arguments of the translated message.
    pub values: Vec<(&'static str, RefusalMessageValue)>,
    /// The form field that caused the refusal, if any.
    pub field: Option<&'static str>,
    /// The rule on which the refusal is based.
    pub rule: Option<String>,
}

impl RefusalMessage {
    fn from_refusal(refusal: &dyn Refuse) -> Self {
        Self {
            kind: refusal.kind(),
            key: refusal.key(),
            values: refusal.values(),
            field: refusal.field(),
            rule: refusal.rule().map(str::to_owned),
        }
    }
}

impl Refuse for RefusalMessage {
    fn kind(&self) -> RefusalKind {
        self.kind
    }
    fn key(&self) -> &'static str {
        self.key
    }
    fn values(&self) -> Vec<(&'static str, RefusalMessageValue)> {
        self.values.clone()
    }
    fn field(&self) -> Option<&'static str> {
        self.field
    }
}

/// Why a request failed.
#[derive(Clone, Debug)]
pub enum Error {
    /// A storage error: missing (404), changed by somebody else (409), busy (503), broken (500).
    Store(store::Error),
    /// A domain rule refuses the request.
    Refused(Box<RefusalMessage>),
    /// Several validation errors of a form, each shown beside its field.
    Faults(Vec<RefusalMessage>),
    /// What the form showed was changed while it was open. Holds today's values of the changed fields (409).
    Changed(Vec<(String, Vec<String>)>),
    /// The moderation check for public text blocked a write; `idempotent_write` responds with a dedicated page.
    Stopped(Box<crate::moderation::gate::FormBlockedByModeration>),
    /// The resource does not exist, or the user may not know that it does (404).
    NotFound,
    /// The user may see the resource but not perform this action (403).
    Forbidden,
    /// Nobody is signed in. Pages redirect to the sign-in and back; the API returns 401.
    SignIn,
    /// The form did not come from one of our pages, or the page was open too long (403, with a way to resend it).
    Stale,
    /// The browser came over plain HTTP and would drop the session's cookie (403).
    PlainHttp,
    /// A rate limit was exceeded (429).
    TooMany,
    /// The request is too large (413).
    TooLarge,
    /// The request did not arrive, or was not answered, within the time limit (408).
    TooSlow,
    /// A request that none of our pages would make (400).
    Malformed,
    /// An idempotency key was reused with other content. The page shows what was saved first and what was sent now
    /// (409).
    Reused {
        /// URL of the first submission's result.
        saved: String,
    },
    /// A PDF cannot be rendered on this server (503), or the content is too long for one (413).
    Paper(PdfError),
    /// An internal error (500). The message is for the log only.
    Internal(String),
}

impl Error {
    /// Converts a domain rule's refusal (from `civic`) into a handler error.
    pub fn refused(refusal: &dyn Refuse) -> Self {
        Self::Refused(Box::new(RefusalMessage::from_refusal(refusal)))
    }

    /// Like `refused`, for a form whose field has another name than the rule's.
    pub fn refused_at(refusal: &dyn Refuse, field: &'static str) -> Self {
        Self::Refused(Box::new(RefusalMessage { field: Some(field), ..RefusalMessage::from_refusal(refusal) }))
    }

    /// Input that cannot be read, or that changes nothing. `key` is a sentence of `input.ftl`; every rule has a refusal in a pure crate.
    pub fn invalid(key: &'static str, field: Option<&'static str>) -> Self {
        Self::Refused(Box::new(RefusalMessage {
            kind: RefusalKind::Invalid,
            key,
            values: Vec::new(),
            field,
            rule: None,
        }))
    }

    /// Wraps all validation errors of a form.
    pub fn from_refusals<R: Refuse>(refusals: &[R]) -> Self {
        Self::Faults(refusals.iter().map(|refusal| RefusalMessage::from_refusal(refusal)).collect())
    }

    /// The HTTP status of the response.
    pub fn status(&self) -> StatusCode {
        match self {
            Self::Store(store::Error::Missing) | Self::NotFound => StatusCode::NOT_FOUND,
            Self::Store(store::Error::Clash) | Self::Changed(_) | Self::Reused { .. } => StatusCode::CONFLICT,
            Self::Store(store::Error::Busy | store::Error::Full) => StatusCode::SERVICE_UNAVAILABLE,
            Self::Store(_) | Self::Internal(_) => StatusCode::INTERNAL_SERVER_ERROR,
            Self::Refused(answer) => match answer.kind {
                RefusalKind::Hidden => StatusCode::NOT_FOUND,
                RefusalKind::Forbidden => StatusCode::FORBIDDEN,
                RefusalKind::Conflict => StatusCode::CONFLICT,
                RefusalKind::Invalid => StatusCode::UNPROCESSABLE_ENTITY,
            },
            Self::Faults(_) | Self::Stopped(_) => StatusCode::UNPROCESSABLE_ENTITY,
            Self::Forbidden | Self::Stale | Self::PlainHttp => StatusCode::FORBIDDEN,
            Self::SignIn => StatusCode::UNAUTHORIZED,
            Self::TooMany => StatusCode::TOO_MANY_REQUESTS,
            Self::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
            Self::TooSlow => StatusCode::REQUEST_TIMEOUT,
            Self::Malformed => StatusCode::BAD_REQUEST,
            Self::Paper(PdfError::NoFont { .. }) => StatusCode::SERVICE_UNAVAILABLE,
            Self::Paper(PdfError::TooLong) => StatusCode::PAYLOAD_TOO_LARGE,
            Self::Paper(PdfError::Broken(_)) => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }

    /// The prefix of the error's translation keys: `<prefix>-title` and `<prefix>-text`.
    pub const fn message_key_prefix(&self) -> &'static str {
        match self {
            Self::Store(store::Error::Missing) | Self::NotFound => "error-missing",
            Self::Store(store::Error::Clash) => "error-clash",
            Self::Changed(_) => "error-changed",
            Self::Store(store::Error::Busy) => "error-busy",
            Self::Store(store::Error::Full) => "error-full",
            Self::Store(_) | Self::Internal(_) => "error-broken",
            Self::Refused(_) | Self::Faults(_) | Self::Stopped(_) => "error-refused",
            Self::Forbidden => "error-forbidden",
            Self::SignIn => "error-sign-in",
            Self::Stale => "error-stale",
            Self::PlainHttp => "error-plain-http",
            Self::TooMany => "error-too-many",
            Self::TooLarge => "error-too-large",
            Self::TooSlow => "error-too-slow",
            Self::Malformed => "error-malformed",
            Self::Reused { .. } => "error-reused",
            Self::Paper(PdfError::NoFont { .. }) => "error-no-font",
            Self::Paper(PdfError::TooLong) => "error-paper-long",
            Self::Paper(PdfError::Broken(_)) => "error-broken",
        }
    }
}

impl From<store::Error> for Error {
    fn from(error: store::Error) -> Self {
        Self::Store(error)
    }
}
impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        match error.kind() {
            std::io::ErrorKind::StorageFull | std::io::ErrorKind::QuotaExceeded => Self::Store(store::Error::Full),
            _ => Self::Internal(error.to_string()),
        }
    }
}
impl From<PdfError> for Error {
    fn from(error: PdfError) -> Self {
        Self::Paper(error)
    }
}
impl From<askama::Error> for Error {
    fn from(error: askama::Error) -> Self {
        Self::Internal(error.to_string())
    }
}

/// Converts a `civic` refusal into a handler error: `result.refuse()?`.
pub trait OrRefuse<T> {
    /// Returns the value, or converts the refusal into an [`Error`].
    fn refuse(self) -> Result<T>;
}
impl<T, R: Refuse> OrRefuse<T> for std::result::Result<T, R> {
    fn refuse(self) -> Result<T> {
        self.map_err(|refusal| Error::refused(&refusal))
    }
}

/// The first refusal of a check, for a page that shows it in the place of a form. Other errors are passed on.
pub fn find_refusal<T>(checked: Result<T>) -> Result<Option<RefusalMessage>> {
    match checked {
        Ok(_) => Ok(None),
        Err(Error::Refused(refusal)) => Ok(Some(*refusal)),
        Err(Error::Faults(refusals)) => Ok(refusals.into_iter().next()),
        Err(other) => Err(other),
    }
}

impl<R: Refuse> From<Vec<R>> for Error {
    /// Lets `?` pass on all refusals of one form.
    fn from(refusals: Vec<R>) -> Self {
        Self::from_refusals(&refusals)
    }
}
