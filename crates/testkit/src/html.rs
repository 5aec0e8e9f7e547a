//! Reads the text, links and forms of a page.

/// The targets of the links whose text contains `words`.
pub fn find_links(html: &str, words: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut open: Option<(String, String)> = None;
    for token in tokenize(html) {
        match token {
            Token::Open(tag) if tag.name == "a" => {
                open = tag.attribute("href").map(|href| (href.to_owned(), String::new()));
            }
            Token::Close(name) if name == "a" => {
                if let Some((href, text)) = open.take()
                    && collapse_whitespace(&text).contains(words)
                {
                    found.push(href);
                }
            }
            Token::Text(text) => {
                if let Some((_, words)) = &mut open {
                    words.push_str(&text);
                }
            }
            _ => {}
        }
    }
    found
}

/// The tokens of all forms, each from its opening to its closing tag.
pub fn tokenize_forms(html: &str) -> Vec<Token> {
    let forms = html.match_indices("<form").map(|(at, _)| &html[at..]);
    forms.flat_map(|rest| tokenize(rest.split_inclusive("</form>").next().unwrap_or(rest))).collect()
}

/// A tag with its attributes.
pub struct Tag {
    pub name: String,
    attributes: Vec<(String, String)>,
}
impl Tag {
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(n, _)| n == name).map(|(_, v)| v.as_str())
    }
}

pub enum Token {
    Open(Tag),
    Close(String),
    Text(String),
}

/// Splits a page into tags and text. Supports only the HTML that our templates write.
pub fn tokenize(html: &str) -> Vec<Token> {
    let mut out = Vec::new();
    let mut rest = html;
    while let Some(at) = rest.find('<') {
        let (text, tail) = rest.split_at(at);
        if !text.is_empty() {
            out.push(Token::Text(unescape_html_entities(text)));
        }
        if let Some(comment) = tail.strip_prefix("<!--") {
            rest = comment.split_once("-->").map_or("", |(_, rest)| rest);
            continue;
        }
        let mut quote = None;
        let end = tail.char_indices().find(|(_, c)| match (quote, c) {
            (None, '"' | '\'') => {
                quote = Some(*c);
                false
            }
            (Some(open), c) if open == *c => {
                quote = None;
                false
            }
            (None, '>') => true,
            _ => false,
        });
        let Some((end, _)) = end else { break };
        let tag = &tail[1..end];
        rest = &tail[end + 1..];
        match tag.strip_prefix('/') {
            Some(name) => out.push(Token::Close(name.trim().to_ascii_lowercase())),
            None => out.push(Token::Open(parse_tag(tag))),
        }
    }
    if !rest.is_empty() {
        out.push(Token::Text(unescape_html_entities(rest)));
    }
    out
}

fn parse_tag(source: &str) -> Tag {
    let source = source.trim_end_matches('/');
    let (name, mut rest) = source.split_once(char::is_whitespace).unwrap_or((source, ""));
    let mut attributes = Vec::new();
    loop {
        rest = rest.trim_start();
        if rest.is_empty() {
            break;
        }
        let end = rest.find(|c: char| c == '=' || c.is_whitespace()).unwrap_or(rest.len());
        let (key, tail) = rest.split_at(end);
        let mut value = String::new();
        rest = tail;
        if let Some(tail) = tail.strip_prefix('=') {
            let (found, after) = match tail.chars().next() {
                Some(q @ ('"' | '\'')) => tail[1..].split_once(q).unwrap_or((&tail[1..], "")),
                _ => tail.split_once(char::is_whitespace).unwrap_or((tail, "")),
            };
            value = unescape_html_entities(found);
            rest = after;
        }
        attributes.push((key.to_ascii_lowercase(), value));
    }
    Tag { name: name.to_ascii_lowercase(), attributes }
}

/// A page's visible text, without tags, scripts and styles.
pub fn extract_text(html: &str) -> String {
    let mut out = String::new();
    let mut silent = false;
    for token in tokenize(html) {
        match token {
            Token::Open(tag) if matches!(tag.name.as_str(), "script" | "style" | "title") => silent = true,
            Token::Close(name) if matches!(name.as_str(), "script" | "style" | "title") => silent = false,
            Token::Open(tag) if !INLINE_TAG_NAMES.contains(&tag.name.as_str()) => out.push('\n'),
            Token::Close(name) if !INLINE_TAG_NAMES.contains(&name.as_str()) => out.push('\n'),
            Token::Text(text) if !silent => out.push_str(&text),
            _ => {}
        }
    }
    collapse_whitespace(&out)
}

/// Tags that do not separate words.
const INLINE_TAG_NAMES: &[&str] =
    &["b", "a", "i", "em", "strong", "span", "small", "bdi", "code", "mark", "use", "svg", "path"];

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn unescape_html_entities(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('&') {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let Some(end) = rest.find(';').filter(|end| *end < 12) else {
            out.push('&');
            rest = &rest[1..];
            continue;
        };
        let entity = &rest[1..end];
        let c = match entity {
            "amp" => Some('&'),
            "lt" => Some('<'),
            "gt" => Some('>'),
            "quot" => Some('"'),
            "nbsp" => Some(' '),
            _ => entity.strip_prefix('#').and_then(|n| {
                let code = n.strip_prefix('x').map_or_else(|| n.parse().ok(), |h| u32::from_str_radix(h, 16).ok());
                code.and_then(char::from_u32)
            }),
        };
        match c {
            Some(c) => out.push(c),
            None => out.push_str(&rest[..=end]),
        }
        rest = &rest[end + 1..];
    }
    out.push_str(rest);
    out
}
