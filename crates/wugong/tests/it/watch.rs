//! Hears what the program says of its own words: a page that asks for a word that is not there, or that leaves a value of a
//! sentence out, shows something and goes on; a story that meets it stops. Keys that are put together while the program runs are
//! found in no other way. It also hears the kind of each refusal that a page shows.

use app::error::REFUSAL_LOG_TARGET;
use civic::refusal::RefusalKind;
use std::cell::RefCell;
use std::fmt::Debug;
use std::sync::{Mutex, Once};
use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Level, Metadata, Subscriber};

static HEARD: Mutex<Vec<String>> = Mutex::new(Vec::new());

thread_local! {
    /// A visitor's request runs on the story's own thread.
    static REFUSALS: RefCell<Vec<ShownRefusal>> = RefCell::default();
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownRefusal {
    pub kind: RefusalKind,
    pub key: String,
}

impl Visit for ShownRefusal {
    fn record_str(&mut self, _: &Field, key: &str) {
        key.clone_into(&mut self.key);
    }
    fn record_debug(&mut self, _: &Field, kind: &dyn Debug) {
        let kinds = [RefusalKind::Hidden, RefusalKind::Forbidden, RefusalKind::Conflict, RefusalKind::Invalid];
        self.kind = kinds.into_iter().find(|known| format!("{known:?}") == format!("{kind:?}")).unwrap();
    }
}

/// The refusals that were shown since the last call.
pub fn take_refusals() -> Vec<ShownRefusal> {
    REFUSALS.take()
}

struct Ear;

impl Subscriber for Ear {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        *metadata.level() == Level::ERROR || metadata.target() == REFUSAL_LOG_TARGET
    }
    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }
    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn event(&self, event: &Event<'_>) {
        if event.metadata().target() == REFUSAL_LOG_TARGET {
            let mut refusal = ShownRefusal { kind: RefusalKind::Invalid, key: String::new() };
            event.record(&mut refusal);
            return REFUSALS.with_borrow_mut(|all| all.push(refusal));
        }

        let mut said = Said(String::new());
        event.record(&mut said);
        // Shown with a test that fails: it may be the reason.
        eprintln!("error:{}", said.0);
        if ["a word is missing", "a sentence lacks a value", "a words file"].iter().any(|part| said.0.contains(part)) {
            HEARD.lock().unwrap().push(said.0);
        }
    }
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

struct Said(String);
impl Visit for Said {
    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        self.0.push_str(&format!(" {}={value:?}", field.name()));
    }
}

/// Begins to listen.
pub fn start() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let _ = tracing::subscriber::set_global_default(Ear);
    });
}

/// Fails when anything was heard since the last time.
#[track_caller]
pub fn nothing_is_wrong_with_the_words() {
    let heard = std::mem::take(&mut *HEARD.lock().unwrap());
    assert!(heard.is_empty(), "{}", heard.join("\n"));
}
