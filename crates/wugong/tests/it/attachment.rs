//! The files of an announcement.

use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::take_task;
use civic::people::standing::StaffRole;

pub fn word_file() -> Vec<u8> {
    pdf::document::render_docx(&pdf::document::PrintableDocument::default()).unwrap()
}

pub fn announce(who: &Visitor, file: &[u8]) -> Page {
    let form =
        who.get("/announcements/new").form("/announcements/new").set("title", "培训材料").set("plain", "材料见附件。");
    form.upload("files", "a.docx", "application/octet-stream", file).send()
}

/// Returns the file's path.
pub fn publish_a_file(town: &Town) -> String {
    announce(&committee(town), &word_file()).is(303);
    let form = take_task(&town.staff(StaffRole::Supervision, town.village), "attachment_read").form_ending("/files");
    form.set("verdict", "publish").send().is(303).follow().links("下载附件1").remove(0)
}

#[test]
fn a_file_is_public_from_its_second_reading_until_it_is_taken_down() {
    on_both(|town| {
        let author = town.staff(StaffRole::County, town.root);
        announce(&author, &word_file()[..900]).is(422).says("不完整");
        let mut changed = word_file();
        changed[600..900].fill(0);
        announce(&author, &changed).is(422).says("损坏");
        announce(&author, b"").is(422).says("是空的");
        announce(&author, b"plain text").is(422).shows("upload-foreign");
        town.visitor().get("/announcements").hides("培训材料");

        let page = announce(&author, &word_file())
            .is(303)
            .follow()
            .omits("attachment-download")
            .open("/announcements/{id}/files");
        let file = page.links("下载附件1").remove(0);
        page.form_ending("/files").forge("verdict", "publish").send().is(422).says("须由另一人审读");
        town.visitor().get(&file).is(404);

        take_task(&town.staff(StaffRole::County, town.root), "attachment_read")
            .form_ending("/files")
            .set("verdict", "publish")
            .send()
            .is(303);
        let download = town.visitor().get(&file).ok();
        assert!(
            download.bytes == word_file() && download.header("content-disposition").unwrap().starts_with("attachment")
        );

        page.form_ending("/files").set("verdict", "take_down").send().is(303);
        town.visitor().get(&file).is(404);
        assert_eq!(town.verify().problems, []);
    });
}
