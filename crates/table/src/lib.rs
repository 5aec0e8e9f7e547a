//! The one reader of tables: workbooks, delimited files and pasted text.
