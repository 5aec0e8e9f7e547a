//! Reads the store's own source: every statement that stands in it, and who runs it.

use std::path::Path;

/// A string literal with the code before it.
pub struct Literal {
    pub file: String,
    pub line: usize,
    /// Its value, escapes done.
    pub text: String,
    /// The code before it without blanks, comments and other literals, as far as the last `;`, `{` or `}`.
    pub before: String,
}

/// A statement inside `sql!`.
pub struct Statement {
    pub place: String,
    pub text: String,
    /// The method of `Tx` that runs it; empty when it is handed on.
    pub method: String,
}

/// The methods of `Tx` that take a statement.
pub const METHODS: [&str; 6] = ["fetch_all", "fetch_optional", "fetch_one", "fetch_number", "execute", "execute_one"];

/// Every string literal of the store's source and of `db`, whose files are named `db/...`.
pub fn literals() -> Vec<Literal> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut found = Vec::new();
    read_folder(&root, "", &mut found);
    read_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../db/src"), "db/", &mut found);
    assert!(found.len() > 50, "the source was not found");
    found
}

fn read_folder(folder: &Path, prefix: &str, found: &mut Vec<Literal>) {
    let mut paths: Vec<_> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    for path in paths {
        let file = format!("{prefix}{}", path.file_name().unwrap().display());
        if path.is_dir() {
            read_folder(&path, &format!("{file}/"), found);
        } else if path.extension().is_some_and(|e| e == "rs") {
            found.extend(read(&file, &std::fs::read_to_string(&path).unwrap()));
        }
    }
}

/// The string literals of one file.
pub fn read(file: &str, source: &str) -> Vec<Literal> {
    let mut found = Vec::new();
    let (mut before, mut rest, mut line) = (String::new(), source, 1);
    while let Some(c) = rest.chars().next() {
        let taken = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if rest.starts_with("/*") {
            rest.find("*/").map_or(rest.len(), |at| at + 2)
        } else if let Some((text, taken)) = literal(rest, &before) {
            found.push(Literal { file: file.to_owned(), line, text, before: before.clone() });
            before.push_str("\"\"");
            taken
        } else if c == '\'' {
            // A character, or the beginning of a lifetime.
            match rest.as_bytes().get(1) {
                Some(b'\\') => 2 + rest[2..].find('\'').map_or(0, |at| if at == 0 { 2 } else { at + 1 }),
                _ => match rest[1..].chars().nth(1) {
                    Some('\'') => 2 + rest[1..].chars().next().unwrap().len_utf8(),
                    _ => 1,
                },
            }
        } else {
            match c {
                ';' | '{' | '}' => before.clear(),
                c if c.is_whitespace() => {}
                c => before.push(c),
            }
            c.len_utf8()
        };
        line += rest[..taken].matches('\n').count();
        rest = &rest[taken..];
    }
    found
}

/// A string literal at the beginning of `rest`: its value and its length in the source.
fn literal(rest: &str, before: &str) -> Option<(String, usize)> {
    let in_word = before.chars().next_back().is_some_and(|c| c.is_alphanumeric() || c == '_');
    if rest.starts_with('"') {
        return Some(escaped(rest));
    }
    let raw = rest.strip_prefix('r').filter(|_| !in_word || before.ends_with('b'))?;
    let hashes = raw.len() - raw.trim_start_matches('#').len();
    let inside = raw[hashes..].strip_prefix('"')?;
    let end = inside.find(&format!("\"{}", "#".repeat(hashes)))?;
    Some((inside[..end].to_owned(), 1 + hashes + 1 + end + 1 + hashes))
}

fn escaped(rest: &str) -> (String, usize) {
    let mut text = String::new();
    let mut chars = rest.char_indices().skip(1).peekable();
    while let Some((at, c)) = chars.next() {
        match c {
            '"' => return (text, at + 1),
            '\\' => match chars.next().map(|(_, c)| c) {
                Some('n') => text.push('\n'),
                Some('t') => text.push('\t'),
                Some('\n') => while chars.next_if(|(_, c)| c.is_whitespace()).is_some() {},
                Some(c) => text.push(c),
                None => break,
            },
            c => text.push(c),
        }
    }
    (text, rest.len())
}

/// Splits `...tx.fetch_all::<(A, B)>(` into what stands before and the method's name.
fn called(code: &str) -> Option<&str> {
    let mut head = code.strip_suffix('(')?;
    if head.ends_with('>') {
        let mut depth = 0_usize;
        let open = head.char_indices().rev().find(|(_, c)| {
            match c {
                '>' => depth += 1,
                '<' => depth -= 1,
                _ => {}
            }
            depth == 0
        });
        head = head[..open?.0].strip_suffix("::")?;
    }
    let name = head.rsplit(|c: char| !c.is_alphanumeric() && c != '_').next()?;
    head[..head.len() - name.len()].ends_with('.').then_some(name)
}

/// For a literal in `sql!`: the code before the macro, and the noun that it names, or "".
fn in_macro(literal: &Literal) -> Option<(&str, &str)> {
    let (code, noun) = literal.before.rsplit_once("sql!(")?;
    let noun = noun.trim_end_matches(',');
    noun.chars().all(char::is_alphanumeric).then_some((code, noun))
}

/// Every statement in `sql!`, with the noun's columns filled in.
pub fn statements() -> Vec<Statement> {
    let nouns = store::entity::describe_entities();
    literals()
        .into_iter()
        .filter_map(|literal| {
            let (code, noun) = in_macro(&literal)?;
            let named: Vec<_> = nouns.iter().filter(|one| one.name == noun).collect();
            assert_eq!(named.len(), usize::from(!noun.is_empty()), "{noun} must name exactly one kept noun");
            let text = named.first().map_or_else(|| literal.text.clone(), |one| (one.fill)(&literal.text));
            let place = format!("{}:{}", literal.file, literal.line);
            if code.ends_with("matter_") {
                let wider = store::lifecycle::matter_parts::include_merged_matters(&text);
                assert_ne!(wider, text, "{place} would miss the rows of merged matters");
                return Some(
                    [text, wider]
                        .map(|text| Statement { place: place.clone(), text, method: "fetch_all".to_owned() })
                        .into(),
                );
            }
            let method = called(code).filter(|name| METHODS.contains(name)).unwrap_or_default().to_owned();
            Some(vec![Statement { place, text, method }])
        })
        .flatten()
        .collect()
}

/// Literals that are run or look like statements and yet stand outside of `sql!`.
pub fn outside(literals: &[Literal]) -> Vec<String> {
    let mut found = Vec::new();
    for literal in literals {
        let place = format!("{}:{}", literal.file, literal.line);
        let mut words = literal.text.split_whitespace();
        let begins = ["SELECT", "INSERT", "UPDATE", "DELETE", "WITH"].contains(&words.next().unwrap_or_default());
        let runs = called(&literal.before).is_some_and(|name| METHODS.contains(&name));
        // The statements of kept nouns are put together from pieces; `store::entity::described` hands them to the tests.
        let checked = literal.file == "entity/text.rs";
        // The list of public columns does the same, with `store::moderation::statements`.
        let checked = checked || literal.file == "moderation/tables.rs";
        // So do the lists of waits, the figures of the year's report, and the deeds.
        let checked = checked || literal.file == "wait/text.rs" || literal.file == "programme/measures.rs";
        // And the results, with `store::lifecycle::result::list_generated_sql`.
        let checked = checked || matches!(literal.file.as_str(), "lifecycle/result.rs" | "lifecycle/outcome.rs");
        let checked = checked || literal.file == "people/deed.rs";
        // A step's statements follow from the schema, and the stories run them on both engines.
        let checked =
            checked || matches!(literal.file.as_str(), "step/table.rs" | "step/statement.rs" | "step/journal.rs");
        // These pieces only join marked statements, and name no table.
        let checked =
            checked || (literal.file == "persons/summaries.rs" && literal.before.trim_end().ends_with("format!("));
        // The driver asks its own server what it is and in which line it stands, outside of any unit of work.
        let driver = literal.file == "db/postgres/address.rs"
            && [".query_one(", ".simple_query(", "client.execute(", "client.prepare("]
                .iter()
                .any(|call| literal.before.ends_with(call));
        let driver = driver
            || matches!(
                literal.file.as_str(),
                "db/postgres/limits.rs" | "db/postgres/transaction.rs" | "db/postgres/cluster.rs"
            );
        // Hints, stamps and the analysis have connections of their own.
        let driver = driver
            || matches!(literal.file.as_str(), "db/postgres/notify.rs" | "db/postgres/stamps.rs" | "db/analysis.rs");
        // A copy of whole tables, of every county, for backup and restore.
        let copy =
            matches!(literal.file.as_str(), "db/copy.rs" | "db/copy/county.rs" | "db/copy/ranges.rs" | "db/about.rs");
        let copy = copy || literal.file.starts_with("copy/");
        // It reads statements, and runs none.
        let driver = driver || literal.file == "db/change_tracking.rs";
        // It wraps statements that are checked where they stand.
        let driver = driver || literal.file == "db/combined_query.rs";
        // Changes of the schema and their locks, on connections of their own.
        let driver = driver || matches!(literal.file.as_str(), "db/citus.rs" | "db/migrator.rs" | "db/presence.rs");
        if in_macro(literal).is_none() && !checked && !driver && !copy && (runs || begins && words.next().is_some()) {
            found.push(format!("{place}: {}", literal.text));
        }
    }
    found
}

#[test]
fn literals_are_read_as_the_compiler_reads_them() {
    let source = "fn f<'a>(c: char) { tx.fetch_all::<(Id<T>, i64)>(sql!(\n  \"SELECT a \\\n   FROM b -- \\\"c\\\"\"), x('\"', '\\'', b\"y\")); // \"no\"\n\
                  tx.execute(r#\"DELETE \"q\"\"#, &[]); }";
    let read = read("a.rs", source);
    let texts: Vec<&str> = read.iter().map(|l| l.text.as_str()).collect();
    assert_eq!(texts, ["SELECT a FROM b -- \"c\"", "y", "DELETE \"q\""]);
    assert_eq!((read[0].line, read[2].line), (2, 4));
    assert_eq!(read[0].before.strip_suffix("sql!(").and_then(called), Some("fetch_all"));
    assert_eq!(outside(&read), ["a.rs:4: DELETE \"q\""]);
}
