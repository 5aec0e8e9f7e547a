//! This module checks the public text of forms and renders the page for a form that the check stopped.

pub mod gate;
pub mod stopped;
