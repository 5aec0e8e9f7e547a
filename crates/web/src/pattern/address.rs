//! The address of a list or a gallery with its query fields. Views, chips and pages derive theirs from it.

use civic::token::StrEnum;

#[derive(Clone, Debug)]
pub struct Address {
    pub(super) path: String,
    pub(super) fields: Vec<(String, String)>,
}

impl Address {
    pub fn new(path: impl Into<String>) -> Self {
        Self { path: path.into(), fields: Vec::new() }
    }

    pub fn parse(href: &str) -> Self {
        let (path, query) = href.split_once('?').unwrap_or((href, ""));
        Self { path: path.to_owned(), fields: form_urlencoded::parse(query.as_bytes()).into_owned().collect() }
    }

    /// An empty value removes the field.
    #[must_use]
    pub fn with(&self, name: &str, value: impl ToString) -> Self {
        let value = value.to_string();
        let others = self.fields.iter().filter(|(other, _)| *other != name).cloned();
        let own = (!value.is_empty()).then(|| (name.to_owned(), value));
        Self { path: self.path.clone(), fields: others.chain(own).collect() }
    }

    #[must_use]
    pub fn with_token(&self, name: &str, token: Option<impl StrEnum>) -> Self {
        self.with(name, token.map(StrEnum::as_str).unwrap_or_default())
    }

    #[must_use]
    pub fn with_path(&self, path: String) -> Self {
        Self { path, fields: self.fields.clone() }
    }

    pub fn value(&self, name: &str) -> &str {
        self.fields.iter().find(|(own, _)| *own == name).map_or("", |(_, value)| value)
    }

    pub fn href(&self) -> String {
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.fields).finish();
        if query.is_empty() { self.path.clone() } else { format!("{}?{query}", self.path) }
    }
}
