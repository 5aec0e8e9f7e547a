//! This module checks the public text of forms and renders the page for a form that the check stopped.

mod author;
pub mod gate;
pub mod stopped;
