//! A browser as far as a story needs one: cookies, pages read as people read them, forms filled in and sent as browsers send them.

use crate::simulator::recorder;
use crate::town::{Scene, Town};
use crate::watch::{self, ShownRefusal};
use axum::Router;
use axum::body::Body;
use axum::http::{HeaderMap, Request, StatusCode, header};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::panic::Location;
use std::sync::{Arc, Mutex};
use testkit::html::{self, Token};
use testkit::text::contains_substring;
use tower::ServiceExt;

/// Somebody with a browser.
#[derive(Clone)]
pub struct Visitor {
    router: Router,
    runtime: Arc<tokio::runtime::Runtime>,
    host: String,
    jar: Arc<Mutex<Vec<(String, String)>>>,
    headers: Vec<(&'static str, &'static str)>,
    /// Only while the simulator records the story.
    pub scene: Option<Arc<Scene>>,
}

impl Visitor {
    pub fn new(router: Router, runtime: Arc<tokio::runtime::Runtime>, host: &str) -> Self {
        Self { router, runtime, host: host.to_owned(), jar: Arc::default(), headers: Vec::new(), scene: None }
    }

    /// Sends this header with every request.
    pub fn with_header(mut self, name: &'static str, value: &'static str) -> Self {
        self.headers.push((name, value));
        self
    }
    /// The same router under another host name, with an empty jar.
    pub fn at_host(&self, host: &str) -> Self {
        Self { scene: self.scene.clone(), ..Self::new(self.router.clone(), self.runtime.clone(), host) }
    }
    pub fn host(&self) -> &str {
        &self.host
    }
    pub fn cookies(&self) -> Vec<(String, String)> {
        self.jar.lock().unwrap().clone()
    }

    /// Puts a cookie into the jar.
    pub fn set_cookie(&self, name: &str, value: &str) {
        let mut jar = self.jar.lock().unwrap();
        jar.retain(|(n, _)| n != name);
        if !value.is_empty() {
            jar.push((name.to_owned(), value.to_owned()));
        }
    }
    /// A cookie in the jar.
    pub fn cookie(&self, name: &str) -> Option<String> {
        self.jar.lock().unwrap().iter().find(|(n, _)| n == name).map(|(_, v)| v.clone())
    }

    /// The token that this visitor's forms carry; empty without a session.
    pub fn csrf(&self) -> String {
        let session = self.cookie(web::SESSION_COOKIE);
        session.map(|session| web::derive_csrf_token(&crate::town::SECRET, &session)).unwrap_or_default()
    }

    /// Opens a page. Does not follow where it leads.
    pub fn get(&self, path: &str) -> Page {
        self.ask(Request::get(path), Body::empty())
    }
    /// Sends fields without a page, to see them refused. `form` and `csrf` are not added.
    #[track_caller]
    pub fn post(&self, path: &str, fields: &[(&str, &str)]) -> Page {
        self.call(path, fields).refused(Location::caller())
    }
    /// Sends fields as a page's script, the outbox or a partner's program does.
    pub fn call(&self, path: &str, fields: &[(&str, &str)]) -> Page {
        let body = encode_form(fields.iter().copied());
        let request = Request::post(path)
            .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
            .header(header::ORIGIN, format!("https://{}", self.host));
        self.ask(request, Body::from(body))
    }

    /// Like `post`, with keys that are valid.
    #[track_caller]
    pub fn force(&self, path: &str, fields: &[(&str, &str)]) -> Page {
        let key = uuid::Uuid::from_bytes(Sha256::digest(format!("{path} {fields:?}"))[..16].try_into().unwrap());
        self.post(path, &[fields, &[("csrf", &self.csrf()), ("form", &key.to_string())]].concat())
    }

    /// For a builder that serves both cases: sends the form if `page` offers it, and otherwise forces it.
    #[track_caller]
    pub fn insist(&self, page: &str, action: &str, fields: &[(&str, &str)]) -> Page {
        let offered = self.get(page).forms().into_iter().find(|form| form.writes() && form.action == action);
        let Some(mut form) = offered else { return self.force(action, fields) };

        for (name, value) in fields {
            form = form.insist(name, value);
        }
        form.send()
    }

    /// The bytes that a page weighs when it is sent compressed.
    pub fn weight(&self, path: &str) -> usize {
        let page = self.ask(Request::get(path).header(header::ACCEPT_ENCODING, "gzip"), Body::empty());
        assert_eq!(page.header("content-encoding"), Some("gzip"), "{path} is not sent compressed");
        page.bytes.len()
    }
    /// Sends any request, with this visitor's host and cookies.
    pub fn ask(&self, request: axum::http::request::Builder, body: Body) -> Page {
        let cookies: Vec<String> = self.jar.lock().unwrap().iter().map(|(n, v)| format!("{n}={v}")).collect();
        let mut request = request.header(header::HOST, &self.host);
        for (name, value) in &self.headers {
            request = request.header(*name, *value);
        }
        if !cookies.is_empty() {
            request = request.header(header::COOKIE, cookies.join("; "));
        }
        let request = request.body(body).unwrap();
        let asked = request.uri().path_and_query().map_or_else(String::new, |p| p.as_str().to_owned());
        watch::start();
        let router = self.router.clone();
        let (status, headers, bytes) = self.runtime.block_on(async move {
            let response = router.oneshot(request).await.unwrap();
            let (parts, body) = response.into_parts();
            let bytes = axum::body::to_bytes(body, 64 * 1024 * 1024).await.unwrap();
            (parts.status, parts.headers, bytes.to_vec())
        });
        watch::nothing_is_wrong_with_the_words();
        for cookie in headers.get_all(header::SET_COOKIE) {
            self.take(cookie.to_str().unwrap());
        }
        Page {
            visitor: self.clone(),
            path: asked,
            status,
            headers,
            bytes,
            refusals: watch::take_refusals(),
            answers: None,
        }
    }

    /// Takes a cookie as a browser would: one whose name begins with `__Host-` only when it is for this host, every path and
    /// secure connections.
    fn take(&self, set: &str) {
        let mut parts = set.split(';').map(str::trim);
        let (name, value) = parts.next().unwrap().split_once('=').unwrap();
        let attributes: Vec<String> = parts.map(str::to_ascii_lowercase).collect();
        if name.starts_with("__Host-") {
            let fits = attributes.iter().any(|a| a == "secure")
                && attributes.iter().any(|a| a == "path=/")
                && !attributes.iter().any(|a| a.starts_with("domain"));
            assert!(fits, "a browser throws this cookie away: {set}");
        }
        let gone = attributes.iter().any(|a| a == "max-age=0");
        self.set_cookie(name, if gone { "" } else { value });
    }
}

/// What came back.
#[derive(Clone)]
pub struct Page {
    pub visitor: Visitor,
    /// Path and query that were asked for.
    pub path: String,
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub bytes: Vec<u8>,
    pub refusals: Vec<ShownRefusal>,
    /// The writing form to which this is the answer.
    pub answers: Option<Arc<Form>>,
}

impl Page {
    /// The source.
    pub fn html(&self) -> String {
        String::from_utf8_lossy(&self.bytes).into_owned()
    }
    /// Expects a code for a camera that leads to that path of the county.
    pub fn leads(&self, path: &str) {
        let drawn = paper::qr::render_svg(&format!("https://{}{path}", crate::town::HOST), "").unwrap();
        let modules = drawn.split(" d=").nth(1).unwrap();
        assert!(self.html().contains(modules), "no code leads to {path}");
    }
    /// What is read on it: without marks, each space once.
    pub fn text(&self) -> String {
        html::extract_text(&self.html())
    }
    /// An import's report without the grid, which also draws the rows that are left out.
    pub fn without_grid(mut self) -> Self {
        let html = self.html();
        let (before, grid) = html.split_once("<section class=\"table-grid\"").expect("a grid");
        self.bytes = format!("{before}{}", grid.split_once("</section>").unwrap().1).into_bytes();
        self
    }
    /// A header.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).and_then(|v| v.to_str().ok())
    }
    /// Where it leads.
    pub fn location(&self) -> &str {
        self.header("location").unwrap_or_else(|| panic!("{} leads nowhere\n{}", self.shown(), self.text()))
    }
    fn shown(&self) -> String {
        format!("{} ({})", self.path, self.status)
    }

    /// A story builds its state only with what pages send. Otherwise it would test a path that nobody takes.
    fn refused(self, forged_at: &Location<'_>) -> Self {
        assert!(self.status.as_u16() >= 400, "{forged_at} sends what no page sends, and {} took it", self.shown());
        self
    }

    /// Expects that status.
    #[track_caller]
    pub fn is(self, status: u16) -> Self {
        assert_eq!(self.status.as_u16(), status, "{}\n{}", self.path, self.text());
        self
    }
    /// Expects a page (200).
    #[track_caller]
    pub fn ok(self) -> Self {
        self.is(200)
    }
    /// Expects these words on it.
    #[track_caller]
    pub fn says(self, words: &str) -> Self {
        let text = self.text();
        assert!(contains_substring(&text, words), "{} does not say {words}:\n{text}", self.shown());
        self
    }
    /// Expects a value that the story typed nowhere, not even in the source. For a message, see `omits`.
    #[track_caller]
    pub fn hides(self, words: &str) -> Self {
        let (text, html) = (self.text(), self.html());
        assert!(
            !contains_substring(&text, words) && !contains_substring(&html, words),
            "{} says {words}:\n{text}",
            self.shown()
        );
        self
    }
    /// No form that writes has an action with this end.
    #[track_caller]
    pub fn offers_no(self, end: &str) -> Self {
        assert!(
            !self.forms().iter().any(|form| form.writes() && form.action.ends_with(end)),
            "{} offers {end}",
            self.path
        );
        self
    }

    /// Goes where it leads (303), once.
    #[track_caller]
    pub fn follow(&self) -> Self {
        assert!(self.status.is_redirection(), "{} leads nowhere\n{}", self.shown(), self.text());
        self.visitor.get(self.location())
    }
    /// The addresses of the links with these words on them.
    pub fn links(&self, words: &str) -> Vec<String> {
        html::find_links(&self.html(), words)
    }
    /// Follows the first link with these words. For a title that the story typed; a button is pressed with `open`.
    #[track_caller]
    pub fn click(&self, words: &str) -> Self {
        let links = self.links(words);
        let to = links.first().unwrap_or_else(|| panic!("{} has no link {words}:\n{}", self.shown(), self.text()));
        self.visitor.get(to)
    }
    /// The addresses of the links in the page's content that lead to this route. The route is spelt as the router has
    /// it, and may name one query field: `/needs?as=csv`, `/needs?after`.
    pub fn links_to(&self, route: &str) -> Vec<String> {
        let (pattern, field) = route.split_once('?').unwrap_or((route, ""));
        let html = self.html();
        let content = html.split_once("<main").map_or(html.as_str(), |(_, content)| content);

        let leads_there = |link: &String| {
            let address = link.split('#').next().unwrap();
            let mut fields = address.split(['?', '&']).skip(1);
            crate::crawl::route_of("GET", address).is_some_and(|found| found.path == pattern)
                && (field.is_empty() || fields.any(|pair| pair == field || pair.split('=').next() == Some(field)))
        };
        html::find_links(content, "").into_iter().filter(|link| link.starts_with('/')).filter(leads_there).collect()
    }
    /// Follows the first link to this route, whatever its words are.
    #[track_caller]
    pub fn open(&self, route: &str) -> Self {
        let links = self.links_to(route);
        let to = links.first().unwrap_or_else(|| panic!("{} has no link to {route}:\n{}", self.shown(), self.text()));
        self.visitor.get(to)
    }
    /// Follows the menu's links with these words, one after the other, and any redirect.
    #[track_caller]
    pub fn menu(&self, taps: &[&str]) -> Self {
        let html = self.html();
        let mut page =
            self.visitor.get(&html::find_links(html.split_once("<nav class=\"menu\"").unwrap().1, taps[0])[0]);
        for words in &taps[1..] {
            page = if page.status.is_redirection() { page.follow() } else { page }.click(words);
        }
        page
    }
    /// The form that sends to `action` (with or without its query). One that writes comes before a search box.
    #[track_caller]
    pub fn form(&self, action: &str) -> Form {
        self.forms()
            .into_iter()
            .filter(|form| form.action == action || form.action.split('?').next() == Some(action))
            .min_by_key(|form| !form.writes())
            .unwrap_or_else(|| panic!("{} has no form for {action}:\n{}", self.shown(), self.html()))
    }
    /// The form whose action ends like this, for paths with an id in them.
    #[track_caller]
    pub fn form_ending(&self, end: &str) -> Form {
        self.forms()
            .into_iter()
            .find(|form| form.action.split('?').next().is_some_and(|a| a.ends_with(end)))
            .unwrap_or_else(|| panic!("{} has no form for ...{end}:\n{}", self.shown(), self.html()))
    }
    /// Every form on the page.
    pub fn forms(&self) -> Vec<Form> {
        forms(self)
    }
}

/// One field of a form.
#[derive(Clone, Debug)]
struct Field {
    name: String,
    value: String,
    kind: Kind,
    /// Whether it is sent: an unticked box is not.
    on: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Typed,
    Hidden,
    Box,
    Radio,
    Option,
    File,
    Button,
}

/// A form as it stands on a page, to be filled in and sent.
#[derive(Clone)]
pub struct Form {
    visitor: Visitor,
    page_path: String,
    /// The page on which it stands.
    pub page: Arc<Page>,
    /// Where it sends to.
    pub action: String,
    post: bool,
    multipart: bool,
    fields: Vec<Field>,
    pub files: Vec<Upload>,
    /// The names of the fields that the story has filled in.
    pub touched: BTreeSet<String>,
    forged_at: Option<&'static Location<'static>>,
}

#[derive(Clone, serde::Serialize, serde::Deserialize)]
pub struct Upload {
    pub field: String,
    pub file_name: String,
    pub media_type: String,
    pub bytes: Vec<u8>,
}

impl Form {
    /// Types into a field or picks its option. The field has to be there, and the option too.
    #[track_caller]
    pub fn set(mut self, name: &str, value: &str) -> Self {
        self.touched.insert(name.to_owned());
        let options: Vec<usize> = self
            .fields
            .iter()
            .enumerate()
            .filter(|(_, f)| f.name == name && matches!(f.kind, Kind::Radio | Kind::Option))
            .map(|(i, _)| i)
            .collect();
        if options.is_empty() {
            let typed = self.fields.iter_mut().find(|f| f.name == name && f.kind == Kind::Typed);
            let Some(field) = typed else { self.lacks(name) };
            value.clone_into(&mut field.value);
            return self;
        }
        let mut there = false;
        for at in options {
            let field = &mut self.fields[at];
            field.on = field.value == value;
            there |= field.on;
        }
        assert!(there, "{}: {name} cannot be {value}: {:?}", self.action, self.values(name));
        self
    }
    /// Ticks a box.
    #[track_caller]
    pub fn tick(self, name: &str, value: &str) -> Self {
        self.boxed(name, value, true)
    }
    /// Takes a tick away.
    #[track_caller]
    pub fn untick(self, name: &str, value: &str) -> Self {
        self.boxed(name, value, false)
    }
    #[track_caller]
    fn boxed(mut self, name: &str, value: &str, on: bool) -> Self {
        let found = self.fields.iter_mut().find(|f| f.name == name && f.kind == Kind::Box && f.value == value);
        let Some(field) = found else { self.lacks(name) };
        field.on = on;
        self.touched.insert(name.to_owned());
        self
    }
    /// Puts a file into a field.
    #[track_caller]
    pub fn upload(mut self, name: &str, file_name: &str, media_type: &str, bytes: &[u8]) -> Self {
        assert!(self.multipart, "{}: a browser sends no file with this form", self.action);
        if !self.fields.iter().any(|f| f.name == name && f.kind == Kind::File) {
            self.lacks(name);
        }
        self.files.push(Upload {
            field: name.to_owned(),
            file_name: file_name.to_owned(),
            media_type: media_type.to_owned(),
            bytes: bytes.to_vec(),
        });
        self
    }
    /// Sends it, and after the question about a named post sends it to the village all the same.
    #[track_caller]
    pub fn send_to_village(self) -> Page {
        self.send().is(422).shows("named-staff-choice").form(&self.action).send()
    }
    /// Sends it by the button of that name and value, where several do different things.
    #[track_caller]
    pub fn press(self, name: &str, value: &str) -> Page {
        self.pressed(name, value).send()
    }
    /// The form as that button sends it.
    #[track_caller]
    pub fn pressed(mut self, name: &str, value: &str) -> Self {
        let found = self.fields.iter_mut().find(|f| f.name == name && f.kind == Kind::Button && f.value == value);
        let Some(field) = found else { self.lacks(name) };
        field.on = true;
        self.touched.insert(name.to_owned());
        self
    }
    /// Changes a field as no browser would: a hidden one, or one that is not there. The form must then be refused.
    #[track_caller]
    pub fn forge(self, name: &str, value: &str) -> Self {
        Self { forged_at: Some(Location::caller()), ..self.smuggle(name, value) }
    }
    /// For a builder that serves both cases: types, picks, ticks or presses the value where the form offers it, and
    /// forges it elsewhere.
    #[track_caller]
    pub fn insist(self, name: &str, value: &str) -> Self {
        let offered =
            self.fields.iter().find(|field| field.name == name && (field.kind == Kind::Typed || field.value == value));
        match offered.map(|field| field.kind) {
            Some(Kind::Typed | Kind::Radio | Kind::Option) => self.set(name, value),
            Some(Kind::Box) => self.tick(name, value),
            Some(Kind::Button) => self.pressed(name, value),
            Some(Kind::Hidden) => self,
            Some(Kind::File) | None => self.forge(name, value),
        }
    }
    /// Picks the option whose value contains `part`.
    #[track_caller]
    pub fn pick_like(self, name: &str, part: &str) -> Self {
        let value = self.values(name).into_iter().find(|value| value.contains(part)).unwrap_or(part).to_owned();
        self.set(name, &value)
    }
    /// Fills a hidden field, as the page's script does.
    #[track_caller]
    pub fn set_by_script(self, name: &str, value: &str) -> Self {
        if !self.fields.iter().any(|f| f.name == name && f.kind == Kind::Hidden) {
            self.lacks(name);
        }
        self.smuggle(name, value)
    }
    /// Adds a field that only the page's script sends.
    pub fn add_by_script(self, name: &str, value: &str) -> Self {
        self.smuggle(name, value)
    }
    /// Taps a picture that is a button.
    #[track_caller]
    pub fn tap(self, name: &str, x: &str, y: &str) -> Page {
        if !self.fields.iter().any(|f| f.name == name && f.kind == Kind::Button) {
            self.lacks(name);
        }
        self.smuggle(&format!("{name}.x"), x).smuggle(&format!("{name}.y"), y).send()
    }
    /// The same input on the same page, opened a second time.
    pub fn in_second_tab(self, town: &Town) -> Self {
        self.smuggle("form", &town.id::<()>().to_string())
    }
    /// Like `forge`, for a guard that drops the field and saves the rest. The story must show that it had no effect.
    pub fn smuggle(mut self, name: &str, value: &str) -> Self {
        self.touched.insert(name.to_owned());
        self.fields.retain(|f| f.name != name);
        self.fields.push(Field { name: name.to_owned(), value: value.to_owned(), kind: Kind::Hidden, on: true });
        self
    }
    /// What a field holds; `None` when there is no such field or it is not on.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|f| f.name == name && f.on).map(|f| f.value.as_str())
    }
    /// Every value that a field can have.
    pub fn values(&self, name: &str) -> Vec<&str> {
        self.fields.iter().filter(|f| f.name == name).map(|f| f.value.as_str()).collect()
    }
    /// The names of the fields that a person fills in.
    pub fn asks(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self
            .fields
            .iter()
            .filter(|f| !matches!(f.kind, Kind::Hidden | Kind::Button))
            .map(|f| f.name.as_str())
            .collect();
        names.dedup();
        names
    }
    /// The names of the fields into which one types.
    pub fn typed(&self) -> Vec<&str> {
        self.of_kind(|kind| kind == Kind::Typed)
    }
    /// The names of the fields in which one of several is picked.
    pub fn picked(&self) -> Vec<&str> {
        self.of_kind(|kind| matches!(kind, Kind::Radio | Kind::Option))
    }
    /// The names of the boxes, with the value of each.
    pub fn boxes(&self) -> Vec<(&str, &str)> {
        self.fields.iter().filter(|f| f.kind == Kind::Box).map(|f| (f.name.as_str(), f.value.as_str())).collect()
    }

    /// The value of the first box or radio button with this name.
    pub fn first(&self, name: &str) -> String {
        self.fields.iter().find(|f| f.name == name).unwrap().value.clone()
    }
    /// The buttons that have a name, with the value of each.
    pub fn buttons(&self) -> Vec<(&str, &str)> {
        let named = self.fields.iter().filter(|f| f.kind == Kind::Button && !f.name.is_empty());
        named.map(|f| (f.name.as_str(), f.value.as_str())).collect()
    }
    pub fn has_plain_button(&self) -> bool {
        self.fields.iter().any(|f| f.kind == Kind::Button && f.name.is_empty())
    }

    /// What it would send, without its key and its token: two forms that say the same are equal in it.
    pub fn content(&self) -> String {
        let sent = self.fields.iter().filter(|f| f.on && !matches!(f.name.as_str(), "form" | "csrf"));
        let files = self.files.iter().map(|file| format!("{}={:?}", file.field, file.bytes));
        sent.map(|f| format!("{}={}", f.name, f.value)).chain(files).collect::<Vec<_>>().join("\n")
    }
    /// Whose browser it is in.
    pub fn visitor(&self) -> &Visitor {
        &self.visitor
    }
    /// Whether it writes something.
    pub fn writes(&self) -> bool {
        self.post
    }
    fn of_kind(&self, wanted: impl Fn(Kind) -> bool) -> Vec<&str> {
        let mut names: Vec<&str> =
            self.fields.iter().filter(|f| wanted(f.kind) && !f.name.is_empty()).map(|f| f.name.as_str()).collect();
        names.dedup();
        names
    }
    #[track_caller]
    fn lacks(&self, name: &str) -> ! {
        panic!("the form for {} has no such field: {name}; it has {:?}", self.action, self.fields)
    }

    pub fn hidden(&self) -> Vec<(&str, &str)> {
        self.fields.iter().filter(|f| f.kind == Kind::Hidden).map(|f| (f.name.as_str(), f.value.as_str())).collect()
    }
    pub fn file_fields(&self) -> Vec<&str> {
        self.of_kind(|kind| kind == Kind::File)
    }
    /// Types into the fields of one name, in their order.
    pub fn set_each(mut self, name: &str, values: &[String]) -> Self {
        self.touched.insert(name.to_owned());
        let fields = self.fields.iter_mut().filter(|f| f.name == name && f.kind == Kind::Typed);
        fields.zip(values).for_each(|(field, value)| field.value.clone_from(value));
        self
    }

    pub fn sent(&self) -> Vec<(&str, &str)> {
        self.fields
            .iter()
            .filter(|f| f.on && f.kind != Kind::File && !f.name.is_empty())
            .map(|f| (f.name.as_str(), f.value.as_str()))
            .collect()
    }
    /// The query that a search form would send.
    pub fn query(&self) -> String {
        encode_form(self.sent().into_iter())
    }

    /// Sends it, as the browser of this visitor would. May be done twice: the form stays as it is.
    #[track_caller]
    pub fn send(&self) -> Page {
        if !self.post {
            let path = self.action.split('?').next().unwrap_or_default();
            return self.visitor.get(&format!("{path}?{}", self.query()));
        }

        let answer = recorder::record(self, || self.post());
        let answer = self.forged_at.into_iter().fold(answer, Page::refused);
        Page { answers: Some(Arc::new(self.clone())), ..answer }
    }

    fn post(&self) -> Page {
        let sent = self.sent();
        let origin = format!("https://{}", self.visitor.host);
        let request = Request::post(&self.action)
            .header(header::ORIGIN, &origin)
            .header(header::REFERER, format!("{origin}{}", self.page_path).into_bytes());
        if !self.multipart {
            let request = request.header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
            return self.visitor.ask(request, Body::from(encode_form(sent.into_iter())));
        }
        let mark = "----wugong7MA4YWxkTrZu0gW";
        let mut body = Vec::new();
        for (name, value) in sent {
            body.extend(
                format!("--{mark}\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n").bytes(),
            );
        }
        for field in self.fields.iter().filter(|f| f.kind == Kind::File) {
            let chosen: Vec<_> = self.files.iter().filter(|file| file.field == field.name).collect();
            // A browser sends an empty file for a field in which none was chosen.
            let none = Upload {
                field: field.name.clone(),
                file_name: String::new(),
                media_type: "application/octet-stream".to_owned(),
                bytes: Vec::new(),
            };
            for Upload { field: name, file_name: file, media_type, bytes } in
                if chosen.is_empty() { vec![&none] } else { chosen }
            {
                body.extend(
                    format!(
                        "--{mark}\r\nContent-Disposition: form-data; name=\"{name}\"; filename=\"{file}\"\r\n\
                         Content-Type: {media_type}\r\n\r\n"
                    )
                    .bytes(),
                );
                body.extend(bytes);
                body.extend(b"\r\n");
            }
        }
        body.extend(format!("--{mark}--\r\n").bytes());
        let request = request.header(header::CONTENT_TYPE, format!("multipart/form-data; boundary={mark}"));
        self.visitor.ask(request, Body::from(body))
    }
}

fn forms(page: &Page) -> Vec<Form> {
    let mut found: Vec<Form> = Vec::new();
    let whole = Arc::new(page.clone());
    let mut open = false;
    let mut area: Option<(String, String)> = None;
    let mut select: Option<String> = None;
    for token in html::tokenize_forms(&page.html()) {
        match token {
            Token::Open(tag) if tag.name == "form" => {
                open = true;
                found.push(Form {
                    visitor: page.visitor.clone(),
                    page_path: page.path.clone(),
                    page: whole.clone(),
                    action: tag.attribute("action").filter(|a| !a.is_empty()).unwrap_or(&page.path).to_owned(),
                    post: tag.attribute("method").is_some_and(|m| m.eq_ignore_ascii_case("post")),
                    multipart: tag.attribute("enctype").is_some_and(|e| e == "multipart/form-data"),
                    fields: Vec::new(),
                    files: Vec::new(),
                    touched: BTreeSet::new(),
                    forged_at: None,
                });
            }
            Token::Close(name) if name == "form" => open = false,
            Token::Text(text) => {
                if let Some((_, value)) = &mut area {
                    value.push_str(&text);
                }
            }
            Token::Close(name) if name == "textarea" => {
                if let Some((name, value)) = area.take()
                    && let Some(form) = found.last_mut()
                {
                    // The line break right behind the opening tag belongs to the source and not to the text.
                    let value = value.strip_prefix('\n').unwrap_or(&value).replace("\r\n", "\n").replace('\n', "\r\n");
                    form.fields.push(Field { name, value, kind: Kind::Typed, on: true });
                }
            }
            Token::Close(name) if name == "select" => {
                if let (Some(name), Some(form)) = (select.take(), found.last_mut()) {
                    // A list without a chosen option shows and sends its first.
                    let options = || form.fields.iter().filter(|f| f.name == name && f.kind == Kind::Option);
                    if !options().any(|f| f.on)
                        && let Some(first) = form.fields.iter_mut().find(|f| f.name == name && f.kind == Kind::Option)
                    {
                        first.on = true;
                    }
                }
            }
            Token::Open(tag) if open => {
                let name = tag.attribute("name").unwrap_or_default().to_owned();
                let value = |missing: &str| tag.attribute("value").unwrap_or(missing).to_owned();
                let field = match (tag.name.as_str(), tag.attribute("type").unwrap_or("text")) {
                    ("textarea", _) => {
                        area = Some((name, String::new()));
                        continue;
                    }
                    ("select", _) => {
                        select = Some(name);
                        continue;
                    }
                    ("option", _) => {
                        let name = select.clone().unwrap_or_default();
                        Field { name, value: value(""), kind: Kind::Option, on: tag.attribute("selected").is_some() }
                    }
                    ("input", "hidden") => Field { name, value: value(""), kind: Kind::Hidden, on: true },
                    ("input", "checkbox") => {
                        Field { name, value: value("on"), kind: Kind::Box, on: tag.attribute("checked").is_some() }
                    }
                    ("input", "radio") => {
                        Field { name, value: value("on"), kind: Kind::Radio, on: tag.attribute("checked").is_some() }
                    }
                    ("input", "file") => Field { name, value: String::new(), kind: Kind::File, on: true },
                    ("input", "submit" | "image") | ("button", _) => {
                        Field { name, value: value(""), kind: Kind::Button, on: false }
                    }
                    ("input", _) => Field { name, value: value(""), kind: Kind::Typed, on: true },
                    _ => continue,
                };
                if let Some(form) = found.last_mut() {
                    form.fields.push(field);
                }
            }
            _ => {}
        }
    }
    found
}

fn encode_form<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

#[test]
fn a_page_is_read_as_a_browser_reads_it() {
    let html = "<form method=\"post\" action='/x?a=1&amp;b=2' enctype=\"multipart/form-data\">\
        <input type=\"hidden\" name=\"form\" value=\"k&quot;1\"><textarea name=\"text\" rows=4>\n a &lt; b\n</textarea>\
        <select name=\"at\"><option value=\"1\">One</option><option value=\"2\" selected>Two</option></select>\
        <input type=checkbox name=ok value=1><input type=\"file\" name=\"photo\"><button name=\"go\" value=\"b\">Go > </button></form>";
    let runtime = Arc::new(tokio::runtime::Builder::new_current_thread().build().unwrap());
    let visitor = Visitor::new(Router::new(), runtime, "here");
    let page = Page {
        visitor,
        path: "/".into(),
        status: StatusCode::OK,
        headers: HeaderMap::new(),
        bytes: html.into(),
        refusals: Vec::new(),
        answers: None,
    };
    let form = page.form("/x");
    assert_eq!((form.action.as_str(), form.post, form.multipart), ("/x?a=1&b=2", true, true));
    assert_eq!(form.value("form"), Some("k\"1"));
    assert_eq!(form.value("text"), Some(" a < b\r\n"));
    assert_eq!(form.value("at"), Some("2"));
    assert_eq!(form.clone().set("at", "1").value("at"), Some("1"));
    assert_eq!((form.value("ok"), form.clone().tick("ok", "1").value("ok")), (None, Some("1")));
    assert_eq!(form.asks(), ["text", "at", "ok", "photo"]);
    assert_eq!(page.text(), "a < b One Two Go >");
    assert_eq!(encode_form([("a b", "县&=")].into_iter()), "a+b=%E5%8E%BF%26%3D");
}
