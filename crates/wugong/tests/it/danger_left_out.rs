//! No optional part of a form refuses a danger, and the slip says what was left out.

use crate::danger::{VILLAGE, alerted, desks};
use crate::need::filled;
use crate::page::Form;
use crate::town::{Town, on_both};

const HEIC: &[u8] = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic";

/// Each form that can report a danger, with the name of its text.
fn list_forms(town: &Town, facility: &str) -> [(Form, &'static str); 3] {
    let who = town.visitor();
    [
        (who.get("/danger?at=429990101201-H01").form("/danger").set("hazard", "fire").set("what", "冒烟了"), "what"),
        (filled(&who, "沟边塌了一块", "").set("concern", "danger"), "what"),
        (who.get(&format!("{facility}/report")).form_ending("/report").set("hazard", "road"), "words"),
    ]
}

#[test]
fn a_bad_photo_recording_point_or_text_is_left_out_and_the_alert_goes() {
    on_both(|town| {
        let (_, facility) = crate::manage::old(town);
        desks(town);

        for (form, text) in list_forms(town, &facility) {
            let form = form
                .set(text, &format!("葛家屋后\u{202e}\0{}", "火".repeat(3000)))
                .set_by_script("map_point", "nowhere")
                .upload("photo", "a.heic", "image/heic", HEIC)
                .upload("say", "a.webm", "audio/webm", b"no sound");

            let slip = form
                .send()
                .is(303)
                .follow()
                .ok()
                .shows("danger-left-out")
                .shows("danger-left-out-words")
                .says("葛家屋后火火");
            slip.shows("danger-left-out-photo").shows("danger-left-out-say").shows("danger-left-out-map");
            assert_eq!(alerted(town), [VILLAGE]);
        }
        for (form, _) in list_forms(town, &facility) {
            form.send().is(303).follow().ok().omits("danger-left-out");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_file_beyond_the_limit_refuses_only_a_report_that_is_no_danger_on_sqlite() {
    let town = Town::on_sqlite();
    let huge = vec![0; 25 << 20];

    let danger = town.visitor().get("/danger?at=429990101201-H01").form("/danger");
    danger
        .upload("photo", "a.jpg", "image/jpeg", &huge)
        .send()
        .is(303)
        .follow()
        .shows("danger-left-out-photo")
        .says("只发了照片");
    filled(&town.visitor(), "沟堵了", "").upload("photo", "a.jpg", "image/jpeg", &huge).send().is(413);
}

#[test]
fn nonsense_in_any_field_that_the_forms_ask_for_refuses_no_danger_on_sqlite() {
    let town = Town::on_sqlite();
    let (_, facility) = crate::manage::old(&town);
    // These say that it is a danger, where it is, and for whom it is sent.
    let required = ["concern", "hazard", "at", "for", "form", "csrf"];

    for nth in 0..3 {
        let forms = list_forms(&town, &facility);
        let names: std::collections::BTreeSet<_> = forms[nth].0.asks().into_iter().collect();
        assert!(names.len() > 1, "{names:?}");

        for name in names.into_iter().filter(|name| !required.contains(name)) {
            let form = list_forms(&town, &facility)[nth].0.clone().smuggle(name, &"\u{7}乱".repeat(900));
            assert!(form.send().is(303).follow().text().contains("险情："), "{name}");
        }
    }

    let by_text =
        filled(&town.visitor(), "沟边塌了", "").set("concern", "danger").set("reply", "sms").set("phone", "139");
    by_text.send().is(303).follow().shows("danger-left-out-phone");
}

#[test]
fn the_slip_of_a_village_without_staff_says_how_its_alert_fares_on_sqlite() {
    let town = Town::on_sqlite();
    let form = town.visitor().get("/danger?at=429990101202").ok().form("/danger").set("what", "电线断在路上");

    form.send().is(303).follow().ok().shows("danger-alert-no_phone");
}
