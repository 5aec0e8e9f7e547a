//! The first page of an empty installation.

use crate::page::Visitor;
use crate::program::Place;
use crate::town::{HOST, Town};
use installation::settings::{Flags, Settings};

#[test]
fn only_the_link_sets_up_and_only_that_browser_sees_the_key_on_sqlite() {
    for has_table in [false, true] {
        let town = Town::on_sqlite();
        let place = Place::new();
        let flags = Flags { data: Some(place.file("data")), keys: Some(place.file("keys")), ..Flags::default() };
        let settings = Settings::from_sources(&flags, &Default::default(), None).unwrap();
        let db = installation::open_database(&settings).unwrap();
        store::migrate::migrate(&db, None, town.now()).unwrap();
        town.put_clock(installation::now());

        let app = town.app_with(|setup| setup.db = db.clone());
        let router = wugong::setup::build_router(&settings, &app).fallback_service(site::build_router(app));
        let founder = Visitor::new(router, town.runtime.clone(), HOST);
        let stranger = founder.at_host(HOST);
        let invitation = wugong::setup::invite_if_empty(&settings, &db, "").unwrap().unwrap();
        let link = invitation.lines().last().unwrap();

        stranger.get("/setup/0").is(404);
        stranger.post(&format!("{link}0"), &[("name", "别县")]).is(404);

        let form = founder.get(link).ok().forms().remove(0);
        let form = form
            .set("operator", "嘉禾县民政局")
            .set("contact", "0729-0000002")
            .set("name", "嘉禾县")
            .set("code", "429990");
        let form = form
            .set("officer", "柳清")
            .set("login", "liuqing")
            .send()
            .is(422)
            .shows("first-places-either")
            .forms()
            .remove(0);
        let form = if has_table {
            form.upload(
                "places",
                "places.csv",
                "text/csv",
                include_bytes!("../../../../docs/operating/places-example.csv"),
            )
        } else {
            let form = form.set("township", "官桥镇").set("village", "竹溪村").set("village_code", "429991101201");
            form.send().is(422).shows("first-village-code-wrong");
            form.set("village_code", "429990101201")
        };
        let paper = form.send().is(303).follow().ok();
        form.send().ok();
        assert_eq!(installation::list_counties(&db).unwrap().len(), 1);
        stranger.get(link).is(404).hides("AGE-SECRET");

        let html = paper.html();
        let key = html.split_once("<code>").unwrap().1.split_once('<').unwrap().0;
        let check = paper.click("抄好了").ok().hides("AGE-SECRET").forms().remove(0);
        check.clone().set("key", &key[..key.len() - 3]).send().is(422).shows("first-key-wrong");
        check.set("key", &key.to_lowercase()).send().is(303).follow().ok().says("liuqing");

        stranger.get("/privacy").ok().says("嘉禾县民政局");
        stranger.get("/p/429990101201").ok().shows("demo-text-village");
        assert_eq!(wugong::setup::invite_if_empty(&settings, &db, "").unwrap(), None);
        founder.get(link).is(404);
    }
}
