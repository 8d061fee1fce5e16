//! The form that makes a SCORM package, which a learning management system can import. It lists the
//! lessons; `static/scorm/form.js` does the rest.

use crate::book::read_chapters;
use crate::learn::{self, element::escape_xml};
use anyhow::Result;
use switchyard_api::exercise::{Assignment, BRIEFS, CODE_EXERCISES, LEVELS, beat};
use switchyard_view::text::Lang;

/// Returns the form's HTML, hidden until its script runs. The HTML is a single line, so that
/// Markdown leaves it unchanged.
pub fn form(lang: Lang) -> Result<String> {
    let translate = |english, chinese| lang.pick(english, chinese);
    let lessons = read_chapters(learn::BOOK.source_folder, lang)?;
    let options = lessons.chapters().filter_map(|chapter| {
        let key = chapter.path.as_ref()?.file_stem()?.to_str()?;
        // A package reports the result of an exercise, which these pages do not contain.
        if key == "index" || learn::exercise::LESSONS_WITHOUT_CODE.contains(&key) {
            return None;
        }
        Some(format!("<option value=\"{key}\">{}</option>", escape_xml(&chapter.name)))
    });
    let options: String = options.collect();

    let field = |name: &str, label: &str, control: &str| {
        format!("<label data-for=\"{name}\"><span>{label}</span>{control}</label>")
    };
    let kinds = format!(
        "<select name=\"kind\" data-testid=\"scorm-kind\"><option value=\"lesson\">{}</option>\
         <option value=\"exercise\">{}</option><option value=\"coding\">{}</option>\
         <option value=\"brief\">{}</option><option value=\"level\">{}</option>\
         <option value=\"own\">{}</option></select>",
        translate("A whole lesson", "一整课"),
        translate("A lesson's exercise", "某一课的练习"),
        translate("A code exercise", "编程练习"),
        translate("A design brief", "设计题"),
        translate("A level of a game", "游戏关卡"),
        translate("An exercise of your own", "自己编写的练习"),
    );
    let lesson = format!("<select name=\"lesson\" data-testid=\"scorm-lesson\">{options}</select>");
    let coding = exercise_select("coding", CODE_EXERCISES, lang);
    let brief = exercise_select("brief", BRIEFS, lang);
    let level = exercise_select("level", &[LEVELS, &beat::SOURCES].concat(), lang);
    let link = "<input name=\"link\" type=\"text\" required spellcheck=\"false\" data-testid=\"scorm-link\">";
    let title = "<input name=\"heading\" type=\"text\" required maxlength=\"100\" data-testid=\"scorm-title\">";

    let fields = [
        field(
            "lesson exercise coding brief level own",
            translate("What to pack", "打包内容"),
            &kinds,
        ),
        field("lesson exercise", translate("Lesson", "课程"), &lesson),
        field("coding", translate("Exercise", "练习"), &coding),
        field("brief", translate("Design brief", "设计题"), &brief),
        field("level", translate("Level", "关卡"), &level),
        field("own", translate("The exercise's link", "练习的链接"), link),
        field("own", translate("Title in the LMS", "在教学平台中的标题"), title),
    ];

    Ok(format!(
        "<div><link rel=\"stylesheet\" href=\"[[root]]scorm/form.css\"><form class=\"scorm\" autocomplete=\"off\" hidden>{}\
         <button data-testid=\"scorm-save\">{}</button><p role=\"status\" data-testid=\"scorm-status\"></p></form>\
         <noscript><p>{}</p></noscript><script type=\"module\" src=\"[[root]]scorm/form.js\"></script></div>",
        fields.concat(),
        translate("Save the package", "保存课件包"),
        translate("Making a package needs JavaScript.", "生成课件包需要 JavaScript。"),
    ))
}

/// Returns the drop-down list `name`, with the titles of the built-in `exercises`.
fn exercise_select(name: &str, exercises: &[(&str, &str)], lang: Lang) -> String {
    let options = exercises.iter().filter_map(|(key, _)| {
        let title = match beat::index_of(key) {
            Some(index) => beat::levels()[index].texts.title.clone(),
            None => Assignment::builtin(key)?.file().title.clone(),
        };
        let title = escape_xml(title.translate(lang.code()));
        Some(format!("<option value=\"{key}\">{title}</option>"))
    });
    let options: String = options.collect();
    format!("<select name=\"{name}\" data-testid=\"scorm-{name}\">{options}</select>")
}
