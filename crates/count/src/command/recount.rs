//! `recount`: counts a published result again from its inputs and lists every difference.
//!
//! It is independent of the kind of count. Every result records its arguments in `command`, with every default spelled
//! out and bare file names. The recount runs those arguments again and compares the output with the published result.

use super::{Command, Ended, Read, json, read_json_file};
use crate::said::{Lang, said};
use serde_json::{Value, json};

/// What `recount` asks for.
#[derive(clap::Args, Debug)]
pub struct Recount {
    /// The published result (JSON, as --json prints it)
    pub result: String,
    /// The folder with the files that it was counted from
    #[arg(long, value_name = "DIR")]
    pub inputs: String,
    /// Print JSON (wugong.recount/1) instead of sentences
    #[arg(long)]
    pub json: bool,
}

/// A JSON path with its published and its recounted value. A value is `None` where that result lacks the path.
type JsonValueDifference = (String, Option<Value>, Option<Value>);

/// Collects the path and both values of every difference between two results.
fn collect_differences(
    place: &str,
    published: Option<&Value>,
    own: Option<&Value>,
    found: &mut Vec<JsonValueDifference>,
) {
    let number = |value: Option<&Value>| value.and_then(Value::as_f64);
    match (published, own) {
        (Some(Value::Object(a)), Some(Value::Object(b))) => {
            // A newer program may add top-level fields; they do not count as differences.
            let more = b.keys().filter(|name| !place.is_empty() && !a.contains_key(*name));
            for name in a.keys().chain(more) {
                let place = if place.is_empty() { name.clone() } else { format!("{place}.{name}") };
                collect_differences(&place, a.get(name), b.get(name), found);
            }
        }
        (Some(Value::Array(a)), Some(Value::Array(b))) => {
            for at in 0..a.len().max(b.len()) {
                collect_differences(&format!("{place}[{at}]"), a.get(at), b.get(at), found);
            }
        }
        // `1` and `1.0` are the same amount.
        (a, b) if a == b || (number(a).is_some() && number(a) == number(b)) => {}
        (a, b) => found.push((place.to_owned(), a.cloned(), b.cloned())),
    }
}

/// Whether `name` is a bare file name that cannot point into another folder.
fn is_bare_file_name(name: &str) -> bool {
    !name.contains(['/', '\\', ':']) && name != ".."
}

impl Recount {
    pub(super) fn run(&self, lang: Lang, read: Read<'_>) -> Ended {
        match self.recount_and_compare(lang, read) {
            Ok(ended) | Err(ended) => ended,
        }
    }

    fn recount_and_compare(&self, lang: Lang, read: Read<'_>) -> Result<Ended, Ended> {
        let path = &self.result;
        let published: Value = serde_json::from_slice(&read_json_file(path, lang, read)?).map_err(|error| {
            let (line, column) = (error.line(), error.column());
            let what = said!("{path}:{line}:{column}: 这不是 JSON", "{path}:{line}:{column}: this is no JSON");
            Ended::input_error(what.text(lang))
        })?;
        let words = published.get("command").and_then(Value::as_array).into_iter().flatten();
        let words: Vec<&str> = words.filter_map(Value::as_str).collect();
        if words.is_empty() {
            let what = said!(
                "{path}：里面没有 `command`，不知道当时是怎么数的",
                "{path}: it has no `command`, so it does not say how it was counted"
            );
            return Err(Ended::input_error(what.text(lang)));
        }
        let mut command = Command::typed(words).map_err(|error| {
            let what = said!("{path}：`command` 看不懂：{error}", "{path}: `command` cannot be followed: {error}");
            Ended::input_error(what.text(lang))
        })?;
        // A result file is untrusted: reject recorded commands that could read other folders or start another recount.
        if matches!(command, Command::Recount(_) | Command::Check(_) | Command::Verify(_) | Command::Page(_)) {
            let what = said!("{path}：`command` 不是计票", "{path}: `command` counts nothing");
            return Err(Ended::input_error(what.text(lang)));
        }
        match &mut command {
            Command::Budget(budget) => (budget.accept.all, budget.older) = (true, budget.unvoted.is_none()),
            Command::Compare(compare) => compare.accept.all = true,
            Command::Match(offers) => {
                offers.simplex = published.get("method").is_none();
                let mut reasons = published.get("reasons").and_then(Value::as_array).into_iter().flatten();
                offers.names_own_source =
                    reasons.any(|one| one.get("from").is_some() && one.get("from") == one.get("need"));
            }
            Command::Opinion(opinion) => opinion.accept.all = true,
            Command::Panel(panel) => {
                (panel.accept.all, panel.rounded) = (true, published.get("exact").is_none());
                panel.earlier = published.get("method").is_none();
                panel.rounded &= panel.earlier;
            }
            _ => {}
        }
        let folder = self.inputs.trim_end_matches('/');
        let inside = |name: &str| match is_bare_file_name(name) {
            true => read(&format!("{folder}/{name}")),
            false => Err(said!("它不在 {folder} 里", "it does not lie in {folder}").text(lang).to_owned()),
        };
        let own = command.dispatch(lang, &inside);
        let Ok(counted) = serde_json::from_str::<Value>(&own.out) else {
            if own.code == 0 && self.json {
                let what = said!(
                    "{path}：`command` 里没有 --json，没法比较",
                    "{path}: `command` lacks --json, so nothing can be compared"
                );
                return Err(Ended::input_error(what.text(lang)));
            }
            return Err(Ended { files: Vec::new(), ..own });
        };
        let mut found = Vec::new();
        collect_differences("", Some(&published), Some(&counted), &mut found);
        let n = found.len();
        if self.json {
            let one = |(place, a, b): &JsonValueDifference| json!({ "place": place, "published": a, "recounted": b });
            let differences: Vec<Value> = found.iter().map(one).collect();
            let out = json::to_json_line(
                &json!({ "schema": "wugong.recount/1", "same": n == 0, "differences": differences }),
            );
            return Ok(Ended { out, err: own.err, code: u8::from(n > 0), ..Ended::default() });
        }
        let mut out = String::new();
        let text = |value: Option<Value>| value.map_or_else(|| "-".to_owned(), |value| value.to_string());
        for (place, published, own) in found {
            let (published, own) = (text(published), text(own));
            let line =
                said!("{place}：公布的是 {published}，重算是 {own}", "{place}: published {published}, recounted {own}");
            out += &format!("{}\n", line.text(lang));
        }
        let end = match n {
            0 => said!("重算的结果一样。", "The recount comes to the same."),
            1 => said!("有 1 处不同。", "1 difference."),
            _ => said!("有 {n} 处不同。", "{n} differences."),
        };
        Ok(Ended { out: format!("{out}{}\n", end.text(lang)), err: own.err, code: u8::from(n > 0), ..Ended::default() })
    }
}
