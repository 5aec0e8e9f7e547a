//! Photos of needs, faults and matters: private at first, published by a handler, taken down again.

use crate::need::{code_of, filled, row, sound};
use crate::need_work::page_of;
use crate::page::{Form, Visitor};
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use crate::{manage, project, promise, revision};
use civic::intake::need::{Need, NeedEntryPoint};
use civic::people::standing::StaffRole;
use civic::point::GeoPoint;
use civic::record::AuditVerb;
use image::ImageDecoder;
use std::io::Cursor;

const HOME: &str = "/p/429990101201-H01";

fn with(form: Form, jpeg: &[u8]) -> Form {
    form.upload("photo", "a.jpg", "image/jpeg", jpeg)
}

fn blank(town: &Town) -> Form {
    filled(&town.visitor(), "", "")
}

fn sent(town: &Town, form: &Form) -> Need {
    row(town, code_of(&form.send().is(303)))
}

/// The committee adds its own photo to the matter at `page`.
pub fn add(who: &Visitor, page: &str, side: &str, jpeg: &[u8]) {
    with(who.get(page).ok().open("/m/{number}/pictures").ok().form_ending("/pictures"), jpeg)
        .set("side", side)
        .send()
        .is(303);
}

/// Sends a form with a photo, gives the need a point and sorts it. Returns the need and the page of its matter.
fn sorted(town: &Town, who: &Visitor, form: Form) -> (Need, String) {
    let one = Need {
        point: GeoPoint::parse("113.912, 29.97"),
        ..sent(town, &with(form.tick("show_media", "1"), &photo(10)))
    };
    let one = town.deed(move |deed| deed.update(&one, AuditVerb::Change));
    crate::need_work::take_up(who, &one, "塘边护栏", "护栏断了一截。").is(303);
    let id = one.matter;
    (one, format!("/m/{}", town.read(move |tx| tx.get(id)).number.unwrap()))
}

/// The page on which the committee publishes the photo and the point of a need.
pub fn to_publish(town: &Town) -> crate::page::Page {
    let who = committee(town);
    let (need, _) = sorted(town, &who, blank(town));
    who.get(&format!("/needs/{}/publish", need.id)).ok()
}

fn publishing(who: &Visitor, need: &Need) -> Form {
    page_of(who, need).ok().open("/needs/{id}/publish").ok().form_ending("/publish")
}

fn files(town: &Town) -> i64 {
    town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM file WHERE county_id = $1", &[]))
}

fn point(town: &Town, need: &Need) -> Option<GeoPoint> {
    let id = need.matter;
    town.read(move |tx| tx.get(id)).point
}

#[test]
fn a_picture_a_voice_or_a_sentence_is_enough_for_a_need_an_idea_and_a_fault() {
    on_both(|town| {
        let (who, facility) = manage::old(town);
        let ways = |page: &str, action: &str, text: &str| {
            let form = || {
                let page = town.visitor().get(page).ok();
                if action == "/need" { page.need_form() } else { page.form_ending(action) }
            };
            form().send().is(422).says("拍照");
            [with(form(), &photo(1)), form().set(text, "坏了"), form().upload("say", "v.wav", "audio/wav", &sound())]
        };
        for (query, door) in [("&door=need", NeedEntryPoint::Need), ("&door=idea", NeedEntryPoint::Idea)] {
            for form in ways(&format!("/need?at=429990101201-H01{query}"), "/need", "what") {
                assert_eq!(sent(town, &form).door, door);
            }
        }
        who.get("/needs").ok().shows("need-pictured");
        for form in ways(&format!("{facility}/report"), "/report", "words") {
            form.send().is(303).follow().says("待答复");
        }
        let (id,): (civic::id::InspectionId,) = town
            .read(|tx| tx.fetch_one("SELECT id FROM inspection WHERE county_id = $1 AND audio_id IS NOT NULL", &[]));
        assert_eq!(who.get(&format!("/faults/{id}/voice")).ok().bytes, sound());
        let before = files(town);
        town.deed(move |deed| deed.get(id).and_then(|one| store::manage::inspection::erase_personal_data(deed, &one)));
        assert_eq!(files(town), before - 1);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_refused_form_keeps_its_photo_and_a_false_receipt_fetches_none() {
    on_both(|town| {
        let refused =
            || with(blank(town), &photo(1)).set("reply", "phone").send().is(422).shows("picture-kept").need_form();
        let number = town.public_matter(town.hamlet, "塘边护栏");
        let twice = refused().forge("same", &number).send().is(422).need_form();
        let need = sent(town, &twice.set("reply", "slip"));
        assert!(need.photo.is_some() && need.same_as.is_some());

        let form = refused().set("reply", "slip").set("what", "坏了");
        let receipt = form.value("photo_kept").unwrap().to_owned();
        assert_eq!(sent(town, &form.untick("photo_kept", &receipt)).photo, None);
        blank(town)
            .forge("photo_kept", &format!("{}.{}", &receipt[..64], "0".repeat(64)))
            .send()
            .is(422)
            .shows("picture-lost");
        with(blank(town).set("what", "路坏了"), b"no picture").send().is(422).says("路坏了");
    });
}

#[test]
fn the_forms_of_staff_keep_their_photos_too_even_past_the_text_check() {
    on_both(|town| {
        let (who, _, project) = project::building(town);
        let form = with(with(who.get(&format!("{project}/works/new")).ok().form_ending("/new"), &photo(1)), &photo(90));
        let before = files(town);
        form.send().is(422).form_ending("/new").set("progress", "挖槽").send().is(303);
        assert_eq!(files(town), before + 2);
        let form = with(who.get(&format!("{project}/works/new")).ok().form_ending("/new"), &photo(1));
        let stopped = form.set("progress", "有事打13912345678").send().is(422);
        assert!(stopped.html().contains("photo_kept") && !stopped.html().contains("type=\"file\""));
    });
}

/// Pillow wrote the sample: red above blue, turned by its Exif tag, with a place, a time and a device. The `image` crate reads the result.
#[test]
fn a_photo_loses_place_time_and_device_and_stands_upright() {
    on_both(|town| {
        let taken = include_bytes!("sideways.jpg");
        let exif =
            |jpeg: &[u8]| image::codecs::jpeg::JpegDecoder::new(Cursor::new(jpeg)).unwrap().exif_metadata().unwrap();
        assert!(String::from_utf8_lossy(&exif(taken).unwrap()).contains("Phone X9"));
        let need = sent(town, &with(blank(town), taken));
        let kept = committee(town).get(&format!("/needs/{}/photo", need.id)).ok();
        assert_eq!((exif(&kept.bytes), kept.header("cache-control")), (None, Some("no-store")));
        assert!(!String::from_utf8_lossy(&kept.bytes).contains("Phone X9"));
        let seen = image::load_from_memory(&kept.bytes).unwrap().into_rgb8();
        assert_eq!(seen.dimensions(), (48, 64));
        assert!(seen.get_pixel(42, 30)[0] > 180 && seen.get_pixel(5, 30)[2] > 180);
    });
}

#[test]
fn photo_and_point_are_private_until_a_handler_publishes_them_and_a_cover_stays() {
    on_both(|town| {
        let (who, anybody) = (committee(town), town.visitor());
        let (need, page) = sorted(town, &who, blank(town));
        let (own, public) = (format!("/needs/{}/photo", need.id), format!("{page}/photo/1"));
        for path in [page.as_str(), HOME, &format!("/s/{}", need.code.to_digit_string())] {
            assert!(!anybody.get(path).ok().html().contains("/photo"), "{path}");
        }
        assert_ne!(anybody.get(&own).status.as_u16(), 200);
        anybody.get(&public).is(404);
        assert_eq!(point(town, &need), None);

        let unticked = with(publishing(&who, &need), &photo(200)).send().is(422);
        unticked.form_ending("/publish").tick("show_photo", "1").send().is(303);
        let covered = anybody.get(&public).ok().bytes;
        assert_ne!(covered, who.get(&own).ok().bytes);
        assert_eq!(point(town, &need), None);
        publishing(&who, &need).tick("show_point", "1").send().is(303);
        assert_eq!((anybody.get(&public).ok().bytes, point(town, &need)), (covered, need.point));

        publishing(&who, &need).untick("show_photo", "1").untick("show_point", "1").send().is(303);
        anybody.get(&public).is(404);
        assert_eq!((point(town, &need), files(town)), (None, 1));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_photo_of_a_complaint_or_a_dispute_is_never_published() {
    on_both(|town| {
        let who = committee(town);
        let publish = |need: &Need| {
            let key = town.id::<()>().to_string();
            who.post(
                &format!("/needs/{}/publish", need.id),
                &[("form", &key), ("csrf", &who.csrf()), ("show_photo", "1")],
            )
        };
        let complaint = sent(town, &with(blank(town), &photo(1)).about_staff(town));
        who.get(&format!("/needs/{}/photo", complaint.id)).is(404);
        publish(&complaint).is(404);
        town.staff(StaffRole::Township, town.township).get(&format!("/complaints/{}/photo", complaint.id)).ok();

        let dispute = sent(town, &with(blank(town), &photo(2)));
        publish(&dispute).is(422);
        crate::need_work::handing_over(&who, &dispute, "mediation", "调解室").send().is(303);
        publish(&dispute).is(422);
        town.staff(StaffRole::Facilitator, town.village).get(&format!("/needs/{}/photo", dispute.id)).is(404);
    });
}

#[test]
fn my_data_names_photo_and_point_and_an_erasure_takes_them_off_the_matter() {
    on_both(|town| {
        let who = committee(town);
        let own = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山"));
        let (need, page) = sorted(town, &who, filled(&own, "", ""));
        publishing(&who, &need).tick("show_photo", "1").tick("show_point", "1").send().is(303);
        add(&who, &page, "after", &photo(99));
        own.get("/mine/data").ok().shows("data-photo").says("113.912000");
        own.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        town.visitor().get(&format!("{page}/photo/1")).is(404);
        town.visitor().get(&format!("{page}/photo/2")).ok();
        assert_eq!((files(town), point(town, &need), row(town, need.code).point), (1, None, None));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_picture_is_taken_down_by_the_history_and_again_after_a_restore() {
    on_both(|town| {
        let who = committee(town);
        let (need, page) = sorted(town, &who, blank(town));
        add(&who, &page, "before", &photo(1));
        add(&who, &page, "after", &photo(99));
        let id = need.matter;
        let backup = town.read(move |tx| tx.get(id));
        revision::correction(&who, &page, "第1张照片").set("how", "withdrawn").send().is(303);
        town.visitor().get(&format!("{page}/photo/1")).is(404);
        town.visitor().get(&format!("{page}/photo/2")).ok();
        add(&who, &page, "after", &photo(200));
        wugong::work::Worker::new(town.app.clone())
            .run_due_jobs(&wugong::messages::FileTransport::new(&town.data))
            .unwrap();
        town.deed(move |deed| {
            let version = deed.get(id)?.version;
            deed.update(&civic::lifecycle::matter::Matter { version, ..backup.clone() }, AuditVerb::Change)
        });
        assert_eq!(
            wugong::erase_again::replay_erasures(&town.db, &town.data.join(wugong::erase_again::ERASURE_LOG_FILE_NAME))
                .unwrap()
                .erased,
            2
        );
        let left = town.read(move |tx| tx.get(id));
        assert_eq!((left.before, left.after), (None, None));
    });
}

#[test]
fn the_photo_of_a_kept_promise_stands_beside_the_one_from_before() {
    on_both(|town| {
        let (who, promised) = (committee(town), promise::late(town));
        let page = who.get(&promised).links("巷口的坑").remove(0);
        add(&who, &page, "before", &photo(1));
        with(promise::done(&who, &promised), &photo(99)).send().is(303);
        for (path, lazy) in [(page.as_str(), 0), (HOME, 2), ("/p/429990101201", 2), ("/", 2)] {
            let html = town.visitor().get(path).ok().says("原来").html();
            let at = |src: String| html.find(&format!("{src}?size=thumb\" width=\"352\" height=\"264\"")).unwrap();
            assert!(at(format!("{page}/photo/1")) < at(format!("{promised}/photo")), "{path}");
            assert_eq!(html.matches("loading=\"lazy\"").count(), lazy, "{path}");
        }
        let board = town.visitor().get("/p/429990101201/week").ok().html();
        assert!(board.contains(&format!("{page}/photo/1")) && board.contains(&format!("{promised}/photo")));
    });
}

/// A line of 750 kbit/s with 100 ms delay carries 65,000 bytes in what three round trips leave of a second.
#[test]
fn a_matter_with_style_script_and_photos_fits_into_a_second_of_a_slow_line_on_sqlite() {
    let town = Town::on_sqlite();
    let (who, anybody) = (committee(&town), town.visitor());
    let page = format!("/m/{}", town.public_matter(town.hamlet, "塘边护栏"));
    // Coarse noise survives shrinking, so it costs more than any real photo.
    let noise = image::RgbImage::from_fn(640, 480, |x, y| {
        let [r, g, b, _] = (x / 3 + y / 3 * 1000).wrapping_mul(2_654_435_761).wrapping_pow(3).to_be_bytes();
        image::Rgb([r, g, b])
    });
    let mut jpeg = Vec::new();
    noise.write_to(&mut Cursor::new(&mut jpeg), image::ImageFormat::Jpeg).unwrap();
    for (side, photos) in [("before", 1), ("after", 2)] {
        add(&who, &page, side, &jpeg);
        let html = anybody.get(&page).ok().html();
        let parts = || html.split('"');
        let copies: Vec<usize> =
            parts().filter(|part| part.contains("?size=")).map(|src| anybody.get(src).ok().bytes.len()).collect();
        let assets: usize = parts().filter(|part| part.starts_with("/assets/")).map(|src| anybody.weight(src)).sum();
        let bytes = anybody.weight(&page) + assets + copies.iter().sum::<usize>();
        println!("{bytes} bytes with photos of {copies:?}");
        assert!(copies.len() == photos && bytes <= 65_000, "{bytes} {copies:?}");
    }
}

#[test]
fn a_handler_gets_a_small_copy_that_no_browser_stores() {
    on_both(|town| {
        let (who, need) = (committee(town), sent(town, &with(blank(town), &photo(10))));
        let small = format!("/needs/{}/photo?size=small", need.id);
        assert!(page_of(&who, &need).ok().html().contains(&small));
        let copy = who.get(&small).ok();
        assert!(copy.bytes.len() <= 28 * 1024 && copy.header("cache-control").unwrap().contains("no-store"));
        town.staff(StaffRole::Committee, town.village_2).get(&small).is(404);
    });
}
