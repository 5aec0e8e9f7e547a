//! Form controls rendered by the macros in `parts/field.html`. They are Rust types so that they compile once, whereas a
//! macro is expanded at every call site.

use super::form_state::FormState;
use super::layout::PageLayout;
use askama::Template;
use std::fmt::Display;

/// One form field: its label, the entered value and its error.
#[derive(Clone, Copy)]
pub struct Control<'a> {
    form: &'a FormState,
    name: &'a str,
    label: &'a str,
    hint: &'a str,
    /// The prefix of the element's id.
    at: &'a str,
    need: bool,
    opt: bool,
}

/// Creates the control for the field `name`. `at` is the prefix of its id.
pub fn control<'a>(form: &'a FormState, name: &'a str, label: &'a str, hint: &'a str, at: &'a str) -> Control<'a> {
    Control { form, name, label, hint, at, need: false, opt: false }
}

/// Lets templates pass either a `bool` or a reference to one.
pub trait BoolArg {
    fn on(&self) -> bool;
}
impl BoolArg for bool {
    fn on(&self) -> bool {
        *self
    }
}
impl<T: BoolArg> BoolArg for &T {
    fn on(&self) -> bool {
        (*self).on()
    }
}

impl<'a> Control<'a> {
    /// Sets whether the field is required, and whether it is hidden in large-type mode.
    pub fn with_required_and_hidden_flags(self, need: impl BoolArg, opt: impl BoolArg) -> Self {
        Self { need: need.on(), opt: opt.on(), ..self }
    }
    /// A single-line input. If `shown` is set, the entered value is redisplayed; secret fields never set it.
    pub fn single_line_input(
        self,
        kind: &'a str,
        mode: &'a str,
        auto: &'a str,
        class: &'a str,
        shown: impl BoolArg,
    ) -> SingleLineInput<'a> {
        SingleLineInput { c: self, kind, mode, auto, class, shown: shown.on(), suggests_register: false }
    }
    /// A text area. If the text `left` is given, a script shows how many of the `max` characters remain.
    pub fn text_area(
        self,
        rows: impl Display,
        max: impl Display,
        left: &'a str,
        over: &'a str,
        alike: impl BoolArg,
    ) -> TextAreaInput<'a> {
        TextAreaInput { c: self, rows: rows.to_string(), max: max.to_string(), left, over, alike: alike.on() }
    }
    /// The opening markup of a select list, up to its first option.
    pub fn select(self) -> SelectInput<'a> {
        SelectInput { c: self }
    }
    /// The opening markup of a group of checkboxes or radio buttons, up to the first input.
    pub fn group(self) -> ChoiceGroupInput<'a> {
        ChoiceGroupInput { c: self }
    }
    /// A single checkbox.
    pub fn checkbox(self, value: &'a str, note: &'a str) -> Checkbox<'a> {
        Checkbox { c: self, value, note }
    }
    /// The opening markup of a file input, up to its accepted types.
    pub fn file(self) -> FileInput<'a> {
        FileInput { c: self, is_tile: false }
    }
    fn file_tile(self) -> FileInput<'a> {
        FileInput { c: self, is_tile: true }
    }
    /// A photo input. If `covers` is set, a script shrinks the photo and lets the user mask parts of it.
    pub fn photo(self, layout: &'a PageLayout, many: impl BoolArg, covers: impl BoolArg) -> PhotoInput<'a> {
        let kept = self.form.all_values(&format!("{}_kept", self.name)).map(str::to_owned).collect();
        PhotoInput {
            c: self,
            layout,
            many: many.on(),
            script: covers.on().then(super::assets::photo_script_path),
            kept,
        }
    }
    fn value(&self) -> &'a str {
        self.form.value(self.name)
    }
    fn error(&self) -> Option<&'a str> {
        self.form.error_for(self.name)
    }
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "line")]
pub struct SingleLineInput<'a> {
    c: Control<'a>,
    kind: &'a str,
    mode: &'a str,
    auto: &'a str,
    class: &'a str,
    shown: bool,
    suggests_register: bool,
}

impl SingleLineInput<'_> {
    pub fn with_register(self) -> Self {
        Self { suggests_register: true, ..self }
    }
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "area")]
pub struct TextAreaInput<'a> {
    c: Control<'a>,
    rows: String,
    max: String,
    left: &'a str,
    over: &'a str,
    alike: bool,
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "select")]
pub struct SelectInput<'a> {
    c: Control<'a>,
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "group")]
pub struct ChoiceGroupInput<'a> {
    c: Control<'a>,
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "checkbox")]
pub struct Checkbox<'a> {
    c: Control<'a>,
    value: &'a str,
    note: &'a str,
}

#[derive(Template)]
#[template(path = "parts/control.html", block = "file")]
pub struct FileInput<'a> {
    c: Control<'a>,
    is_tile: bool,
}

#[derive(Template)]
#[template(path = "parts/photo.html")]
pub struct PhotoInput<'a> {
    c: Control<'a>,
    layout: &'a PageLayout,
    many: bool,
    script: Option<String>,
    /// Tokens of the photos that were already uploaded, kept so that a redisplayed form does not lose them.
    kept: Vec<String>,
}

/// The list of errors above a form, each linked to its field.
#[derive(Template)]
#[template(path = "parts/control.html", block = "faults")]
pub struct ErrorSummary<'a> {
    form: &'a FormState,
    heading: &'a str,
    at: &'a str,
}

/// Creates the error summary, which renders nothing if there are no errors.
pub fn error_summary<'a>(form: &'a FormState, heading: &'a str, at: &'a str) -> ErrorSummary<'a> {
    ErrorSummary { form, heading, at }
}

/// The hidden fields of a form: its token and, if any, its idempotency key.
#[derive(Template)]
#[template(path = "parts/control.html", block = "keys")]
pub struct CsrfAndIdempotencyFields<'a> {
    layout: &'a PageLayout,
    form: &'a FormState,
}

pub fn hidden_key_fields<'a>(layout: &'a PageLayout, form: &'a FormState) -> CsrfAndIdempotencyFields<'a> {
    CsrfAndIdempotencyFields { layout, form }
}
