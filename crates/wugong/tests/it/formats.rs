//! Things that calendars, feed readers, proxies and chat programs rely on. `e2e/formats/check.py` runs the checkers of others over a demo.

use crate::meeting::{call_for_the_next_days, lane, topic};
use crate::town::on_both;
use axum::body::Body;
use axum::http::Request;
use civic::people::standing::StaffRole;
use web::SESSION_COOKIE;

#[test]
fn every_change_of_a_meeting_raises_its_sequence_and_its_stamp() {
    on_both(|town| {
        lane(town, 4);
        let (committee, number) = topic(town);
        let id = call_for_the_next_days(&committee, &number);
        let read = || {
            let text = town.visitor().get(&format!("{id}/calendar.ics")).ok().html();
            ["UID:", "SEQUENCE:", "DTSTAMP:", "STATUS:"]
                .map(|name| text.lines().find_map(|line| line.strip_prefix(name)).unwrap().to_owned())
        };
        let called = read();
        let off = committee.get(&format!("{id}/off")).ok().form_ending("/off");
        off.set("way", "postpone").set("reason", "路封了").send().is(303);
        let put_off = read();
        let again = committee.get(&format!("{id}/call")).ok().form_ending("/call");
        again.set("held_on", "2026-04-25").send().is(303);
        let moved = read();
        for (old, new, status) in [(&called, &put_off, "CANCELLED"), (&put_off, &moved, "CONFIRMED")] {
            assert!(old[0] == new[0] && old[2] < new[2] && new[3] == status, "{old:?} {new:?}");
            assert!(old[1].parse::<u32>().unwrap() < new[1].parse::<u32>().unwrap());
        }
        town.wait_minutes(24 * 60);
        assert_eq!(read(), moved, "a new day is no change");
    });
}

#[test]
fn no_feed_is_dated_in_the_future_early_in_the_morning() {
    on_both(|town| {
        town.at("2026-04-16 6:00");
        let (committee, number) = topic(town);
        crate::meeting::call_form(&committee, &number, "2026-04-16", "2026-04-20").send().is(303);
        let of_matter = format!("/m/{number}/feed.atom");
        for path in [of_matter.as_str(), "/p/429990101201/feed.atom", "/p/429990101201/public.atom"] {
            let feed = town.visitor().get(path).ok().html();
            assert!(feed.contains("<entry>") && !feed.contains("<title></title>"), "{feed}");
            let latest = feed.split("<updated>").skip(1).map(|rest| &rest[..19]).max().unwrap();
            assert!(latest <= "2026-04-15T22:00:00", "{feed}");
        }
    });
}

#[test]
fn etags_compare_weakly() {
    on_both(|town| {
        let (reader, path) = (town.visitor(), "/api/v1/places");
        let weak = reader.get(path).ok().header("etag").unwrap().to_owned();
        let strong = weak.strip_prefix("W/").unwrap();
        let list = format!("\"old\", {strong}");
        for (has, status) in [(weak.as_str(), 304), (strong, 304), (list.as_str(), 304), ("*", 304), ("W/\"old\"", 200)]
        {
            reader.ask(Request::get(path).header("if-none-match", has), Body::empty()).is(status);
        }
    });
}

#[test]
fn a_link_that_swallowed_the_end_of_its_sentence_leads_on() {
    on_both(|town| {
        let (reader, matter) = (town.visitor(), format!("/m/{}", town.public_matter(town.hamlet, "路灯不亮")));
        for path in
            [matter.as_str(), "/", "/need?at=429990101201-H01", "/staff-link/00ff", "/p/429990101201/meetings.ics"]
        {
            for tail in ["。", "，请大家看看。", "）。", "”", ").", ",谢谢", " ", "\u{200b}"] {
                let tail: String =
                    tail.bytes().flat_map(|byte| ["%".to_owned(), civic::hex::encode_hex(&[byte])]).collect();
                assert_eq!(reader.get(&format!("{path}{tail}")).is(303).location(), path, "{tail}");
            }
            assert_eq!(reader.get(&format!("{path}.")).is(303).location(), path);
        }
        reader.get("/search?q=3%E3%80%82").ok();
        reader.get("/api/v1/places%E3%80%82").is(404);
        assert_eq!(reader.get("//elsewhere.example%E3%80%82").is(303).location(), "/");
    });
}

#[test]
fn the_cookie_of_a_neighbouring_site_signs_nobody_out() {
    on_both(|town| {
        let token = town.staff(StaffRole::Committee, town.village).cookie(SESSION_COOKIE).unwrap();
        let ours = format!("; {SESSION_COOKIE}={token}; lang=en; ");
        let others: [&[u8]; 4] = ["city=咸宁".as_bytes(), b"lang=\xd6\xd0\xce\xc4", b"\xff", b"language=x;;=y"];
        for other in others {
            let request = Request::get("/work").header("cookie", [other, ours.as_bytes(), other].concat());
            assert!(town.visitor().ask(request, Body::empty()).ok().html().contains("<html lang=\"en\""));
        }
    });
}
