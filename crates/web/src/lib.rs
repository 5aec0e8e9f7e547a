//! This crate holds the HTTP layer: routing, sessions, authorisation, forms, caching and the page layout. `parts`
//! holds the page parts that several web crates use. It may depend on `app` and the crates below it, but not on a
//! `web-*` crate, `api` or `site`.
//!
//! # To add a page
//! 1. Write a handler `async fn(RequestContext, ...) -> Result<Response>` in the capability's `web-*` crate. It
//!    parses its form (`FormState`), calls `RequestContext::authorise`, lets `store` load, `civic` decide and
//!    `store` write, and renders a template.
//! 2. Add a `Route` with path, `Action` and `MenuEntry` to the module's `routes()`, which the crate's `routes()` must
//!    include. The authorisation matrix test fails if the handler responds without calling `authorise`. A POST route
//!    compiles only with `.texts(..)` or `.no_public_text()`. Exceptions such as `.retires_with(..)` follow there.
//! 3. Put a template that extends `frame/layout.html` in that crate's `templates/`. Every text is a key in
//!    `crates/app/words/zh-CN/` and `crates/app/words/en/`.
//! 4. Give each new route a row in the stories' `matrix.rs`. Declare `.way_back(..)` only if staff may not take it back alone.

// Templates name this crate as `web`, whichever crate renders them.
extern crate self as web;

mod access_log;
mod address;
pub mod agenda;
pub mod alternate_links;
mod assets;
mod basic_routes;
mod cache_layer;
mod card_use;
mod cookies;
mod county_facts;
mod custody;
mod demo_texts;
pub mod demo_tour;
mod errand;
mod error_labels;
pub mod export;
mod factor_guard;
mod form_control;
mod form_state;
mod handler;
pub mod held_file;
mod idempotency;
mod in_browser;
mod layout;
pub mod manual;
pub mod map;
mod masking;
mod menu;
pub mod moderation;
mod next_task;
mod origin;
mod outbox;
mod own_origin;
mod own_phone;
mod page_cache;
pub mod parts;
pub mod pattern;
pub mod pdf_pages;
mod pdf_response;
pub mod pending_task;
mod photo;
mod plain_http;
mod preview;
mod request_context;
mod retired_routes;
mod route;
mod route_properties;
mod route_purpose;
mod session;
mod shown;
pub mod slip_address;
pub mod small_counts;
mod stream;
mod struck;
mod submitted_form;
mod table_upload;
mod transaction;
mod unread_body;
mod url_punctuation;
pub mod way_back;

pub use assets::{
    icon_path, kit_path, office_style_path, offline_kit_worker_script, outbox_path, passkey_script_path,
    recount_script_path, script_path, style_path,
};
pub use basic_routes::routes;
pub use cache_layer::{CACHE_HIT_LOG_EVENT, CacheLayer};
pub use cookie::Cookie;
pub use cookies::{COOKIE_YEAR_SECONDS, find_cookie, set_cookie};
pub use errand::{DelegatedTaskContinuesMarker, end_single_task_consents};
pub use export::{ExportFormat, export_list, export_sheets_with_formulas, export_whole_table, query_row_limit};
pub use form_control::{control, error_summary, hidden_key_fields};
pub use form_state::{FileUploadRouteMarker, FormState, UploadedFile};
pub use handler::{ErrorResponse, PageHandler, ResponseFuture};
pub use idempotency::redirect_see_other;
pub use idempotency::{
    StoredRedirectCipher, derive_idempotency_key, form_digest, idempotent_unaudited_write, idempotent_write,
    write_unless_duplicate_text,
};
pub use layout::{ListItemLinkView, NavLink, Page, PageLayout, download_response, staff_role_label};
pub use layout::{local_path_or_root, render_pending_form};
pub use menu::{Menu, MenuEntry, MenuSection};
pub use pdf_response::{pdf_response, render_pdf, render_pdf_or_docx, run_typesetter, wants_pdf, wants_pdf_or_docx};
pub use photo::{
    StoredPhoto, describe_format, describe_unreadable_photo, save_photos, serve_file as photo_file,
    split_scans_into_pages,
};
pub use photo::{
    check_upload_limit, download_handout, save_documents, save_handouts, save_photo_bytes, serve_private_photo,
};
pub use preview::load_printable_photo;
pub use preview::serve_photo;
pub use request_context::{DisplayMode, RequestContext, Theme, derive_csrf_token};
pub use retired_routes::matches_route;
pub use route::{Route, add_security_headers, assemble_router, assemble_router_with_timeout};
pub use route_properties::{AccessLog, Mark, RouteProperties, StoredText, Texts, UndeclaredTexts, collect_properties};
pub use session::{SESSION_COOKIE, SignedInUser, begin_session, begin_timed_session, end_session, with_session_cookie};
pub use shown::{SHOWN_FIELD, ShownDigests, encode_shown_content};
pub use stream::stream_download;
pub use submitted_form::{PENDING_FORM_FIELD_NAME as SENT, SubmittedForm, list_displayable_values};
pub use table_upload::{
    load_choices, read_guessed_table_upload, read_pasted_people, read_reviewed_table_upload, read_table_upload,
    save_choices,
};
pub use way_back::WayBack;
