//! The people of the story, how they find their work, and the tally of what they send.

use crate::page::{Form, Page, Visitor};
use crate::town::Town;
use civic::cash::cashbook::SigningWay;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use testkit::html::find_links;
use wugong::work::Worker;

const PASSWORD: &str = "竹溪村的水很清很甜呀";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Person {
    Clerk,
    Chair,
    Supervisor,
    Township,
    County,
    /// Anybody who lives there. Nobody of them has an account.
    Resident,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    SetUp,
    Needs,
    /// Meetings, and the jobs that they decide.
    Jobs,
    /// Bills and month ends.
    Money,
    Disclosures,
}

#[derive(Clone, Copy, Default)]
struct Tally {
    forms: usize,
    sign_ins: usize,
}

pub struct Village {
    pub town: Town,
    /// What the bank holds, in yuan.
    pub balance: Cell<u32>,
    pub signing: SigningWay,
    /// The rows of the agency's journal, which the village does not see before the month's end.
    pub journal: RefCell<String>,
    browsers: RefCell<BTreeMap<Person, Visitor>>,
    logins: RefCell<BTreeMap<Person, String>>,
    tallies: RefCell<BTreeMap<(Subject, Person), Tally>>,
}

impl Village {
    pub fn new(town: Town, balance: u32, signing: SigningWay) -> Self {
        Self {
            town,
            balance: Cell::new(balance),
            signing,
            journal: RefCell::new("日期,摘要,收支项目,收入,支出,余额\n".to_owned()),
            browsers: RefCell::default(),
            logins: RefCell::default(),
            tallies: RefCell::default(),
        }
    }

    pub fn begin_day(&self, day: &str) {
        self.town.at(&format!("{day} 9:00"));

        let worker = Worker::new(self.town.app.clone());
        worker.run_end_of_day_transitions().unwrap();
        worker.create_due_disclosures().unwrap();
    }

    pub fn employ(&self, person: Person, subject: Subject) -> Actor<'_> {
        let browser = self.browsers.borrow_mut().entry(person).or_insert_with(|| self.town.visitor()).clone();
        Actor { village: self, browser, person, subject }
    }

    pub fn is_on_paper(&self) -> bool {
        self.signing == SigningWay::Paper
    }

    pub fn attach_photo(&self, form: Form, field: &str) -> Form {
        form.upload(field, "a.jpg", "image/jpeg", &crate::bill::photo(&self.town))
    }

    pub fn count_rows(&self, table: &str) -> i64 {
        let database = rusqlite::Connection::open(&self.town.url).unwrap();
        database.query_row(&format!("SELECT COUNT(*) FROM {table}"), [], |row| row.get(0)).unwrap()
    }

    pub fn forms(&self, person: Person, subject: Subject) -> usize {
        self.tallies.borrow().get(&(subject, person)).map_or(0, |tally| tally.forms)
    }

    pub fn sign_ins(&self, person: Person, subject: Subject) -> usize {
        self.tallies.borrow().get(&(subject, person)).map_or(0, |tally| tally.sign_ins)
    }

    pub fn format_counts(&self) -> String {
        let format_line = |((subject, person), tally): (&(Subject, Person), &Tally)| {
            format!("{subject:?}, {person:?}: {} forms, {} sign-ins", tally.forms, tally.sign_ins)
        };
        self.tallies.borrow().iter().map(format_line).collect::<Vec<_>>().join("\n")
    }
}

/// A person at work on a subject, to which the forms and sign-ins are counted.
pub struct Actor<'v> {
    village: &'v Village,
    browser: Visitor,
    person: Person,
    subject: Subject,
}

impl Actor<'_> {
    fn count(&self, add: impl FnOnce(&mut Tally)) {
        add(self.village.tallies.borrow_mut().entry((self.subject, self.person)).or_default());
    }

    /// Opens a page, and signs in if the site asks for it.
    #[track_caller]
    pub fn open(&self, path: &str) -> Page {
        let page = arrive(self.browser.get(path));
        if page.path.starts_with("/sign-in") { self.sign_in(&page) } else { page }
    }

    #[track_caller]
    fn sign_in(&self, page: &Page) -> Page {
        let has_form = page.forms().iter().any(|form| form.action.starts_with("/sign-in/staff"));
        let page = if has_form { page.clone() } else { self.browser.get(&find_link(page, "by=staff")) };
        let login = self.village.logins.borrow()[&self.person].clone();

        self.count(|tally| tally.sign_ins += 1);
        let form = page.form("/sign-in/staff").set("password", PASSWORD);
        // Her own phone knows who she is.
        let form = if form.asks().contains(&"login") { form.set("login", &login) } else { form };

        let stays = self.person == Person::Clerk && form.asks().contains(&"own_phone");
        arrive(if stays { form.tick("own_phone", "1") } else { form }.send().is(303))
    }

    /// Uses the link of a slip.
    pub fn choose_password(&self, link: &str) {
        let form = self.open(link).form(link);
        self.village.logins.borrow_mut().insert(self.person, form.value("username").unwrap().to_owned());

        self.send(form.set("password", PASSWORD).set("again", PASSWORD));
    }

    /// Sends a form, whatever comes of it.
    pub fn submit(&self, form: Form) -> Page {
        self.count(|tally| tally.forms += 1);
        form.send()
    }

    /// Sends a form that saves something, and goes where it leads.
    #[track_caller]
    pub fn send(&self, form: Form) -> Page {
        arrive(self.submit(form).is(303))
    }

    pub fn desk(&self) -> Page {
        let desk = self.open("/work");

        // Her phone alone opens only needs.
        let lacks_password = self.subject != Subject::Needs && desk.html().contains("id=\"own-phone\"");
        if lacks_password { self.click(&desk, "输入密码") } else { desk }
    }

    /// Follows the link with these words.
    #[track_caller]
    pub fn click(&self, page: &Page, words: &str) -> Page {
        let link = page.links(words).into_iter().next();
        self.open(&link.unwrap_or_else(|| panic!("{} has no link {words}: {}", page.path, page.text())))
    }

    /// Follows the link whose address holds `part`.
    #[track_caller]
    pub fn follow(&self, page: &Page, part: &str) -> Page {
        self.open(&find_link(page, part))
    }

    /// Opens the task whose row says `words` and whose address holds `part`, from the desk or else from its full list.
    pub fn find_task(&self, words: &str, part: &str) -> Option<Page> {
        let find_in_rows = |page: &Page, row_start: &str| {
            let html = page.html();
            let rows = html.split(row_start).skip(1).filter_map(|row| row.split("</section>").next());
            let mut links = rows.filter(|row| row.contains(words)).flat_map(|row| find_links(row, ""));
            links.find(|link| link.contains(part))
        };

        let desk = self.desk();
        let link = find_in_rows(&desk, "<div class=\"subject\">")
            .or_else(|| find_in_rows(&self.click(&desk, "我的全部待办"), "<tr"))?;
        Some(self.open(&link))
    }

    #[track_caller]
    pub fn take_task(&self, words: &str, part: &str) -> Page {
        let Some(page) = self.find_task(words, part) else {
            panic!("{:?} has no task {words} at {part}: {}", self.person, self.desk().text())
        };
        page
    }
}

#[track_caller]
fn arrive(mut page: Page) -> Page {
    while page.status.is_redirection() {
        page = page.follow();
    }
    page.ok()
}

#[track_caller]
fn find_link(page: &Page, part: &str) -> String {
    let Some(link) = page.links("").into_iter().find(|link| link.contains(part)) else {
        panic!("{} offers no {part}: {}", page.path, page.text())
    };
    link
}
