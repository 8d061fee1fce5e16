//! Writes the text of a bank's questions as HTML that needs no style sheet, because an LMS removes
//! any. Diagrams become image files for the same reason.

use crate::markup::Markup;
use switchyard_diagram::svg::{FONT_FAMILY, escape_xml};
use switchyard_questions::bank::{BankQuestion, Field, field_index};

/// The attributes of a table. Moodle's themes draw the lines by the classes, and Canvas by the rest.
const TABLE_ATTRIBUTES: &str = "class=\"table table-bordered table-sm w-auto bg-white\" border=\"1\" \
     cellpadding=\"4\" style=\"border-collapse:collapse;text-align:center\"";

/// A question of a bank.
pub struct Entry {
    /// The number of the sheet that has the same numbers.
    pub number: usize,
    pub question: BankQuestion,
    /// The worked answer.
    pub feedback: Vec<Markup>,
}

/// The name of a bank.
pub struct Title {
    /// The heading and `id`, without characters that an LMS would take for markup or a path.
    pub text: String,
    /// A checksum of the first question. It keeps banks with one heading apart, which Moodle would
    /// mix and Canvas would overwrite.
    pub id: String,
}

/// The notation of one LMS within HTML.
pub trait Dialect {
    /// The text before the name of an image file in its address.
    const IMAGE_FOLDER: &str;

    /// Returns HTML that the LMS shows as `text`, and in which it finds no field or formula.
    fn text(text: &str) -> String;

    /// Returns the HTML for the field with this index.
    fn field(index: usize, field: &Field) -> String;
}

/// Some HTML, with the images that it shows.
#[derive(Default)]
pub struct Html {
    pub text: String,
    /// The name and the content of each SVG file.
    pub images: Vec<(String, String)>,
    /// The beginning of the images' names.
    image_prefix: String,
}

impl Title {
    pub fn new(heading: &str, first: &BankQuestion) -> Self {
        let text: String = first.text.iter().map(Markup::to_string).collect();
        let id = format!("{:08x}", super::zip::checksum(format!("{heading}{text}").as_bytes()));
        let heading = heading.replace('<', "＜").replace('>', "＞").replace('/', "／");
        Self { text: format!("{heading} ({id})"), id }
    }

    /// Returns the name of a question. Its number has leading zeros, so that names sort well.
    pub fn question_name(&self, entry: &Entry) -> String {
        format!("{} {:03}", self.text, entry.number)
    }
}

impl Html {
    /// Writes `parts`, whose fields are `fields`. The names of images begin with `image_prefix`.
    pub fn new<D: Dialect>(parts: &[Markup], fields: &[Field], image_prefix: String) -> Self {
        let mut html = Self { image_prefix, ..Self::default() };
        html.write_element::<D>("div", "", parts, fields);
        html
    }

    fn write<D: Dialect>(&mut self, markup: &Markup, fields: &[Field]) {
        if let Some(index) = field_index(markup) {
            self.text += &D::field(index, &fields[index]);
            return;
        }

        match markup {
            Markup::Text(text) => self.text += &D::text(text),
            Markup::Element { class: "gantt", children, .. } => self.write_gantt::<D>(children),
            Markup::Element { tag: "table", children, .. } => {
                self.text += "<div style=\"overflow-x:auto\">";
                self.write_element::<D>("table", TABLE_ATTRIBUTES, children, fields);
                self.text += "</div>";
            }
            Markup::Element { tag, children, .. } => {
                // The LMS uses the larger headings itself.
                let tag = match *tag {
                    "h3" => "h4",
                    "h4" => "h5",
                    "section" => "div",
                    other => other,
                };
                self.write_element::<D>(tag, "", children, fields);
            }
            Markup::Svg { attributes, children, .. } => self.write_image::<D>(attributes, children),
        }
    }

    fn write_element<D: Dialect>(
        &mut self,
        tag: &str,
        attributes: &str,
        children: &[Markup],
        fields: &[Field],
    ) {
        let space = if attributes.is_empty() { "" } else { " " };
        self.text += &format!("<{tag}{space}{attributes}>");
        for child in children {
            self.write::<D>(child, fields);
        }
        self.text += &format!("</{tag}>");
    }

    /// Writes a strip of bars that can wrap. A bar has its start, its name, and perhaps its end.
    fn write_gantt<D: Dialect>(&mut self, bars: &[Markup]) {
        self.text += "<p>";
        for bar in bars {
            let Markup::Element { class, children, .. } = bar else { continue };
            let [start, name, end @ ..] = &children[..] else { continue };
            let width = 2 + class.trim_start_matches('w').parse::<u32>().unwrap_or(1) / 2;

            self.text += &format!(
                "<span style=\"display:inline-block;min-width:{width}em;vertical-align:top\">\
                 <span style=\"display:block;border:1px solid;padding:4px;text-align:center\">"
            );
            self.write::<D>(name, &[]);
            self.text += "</span>";
            self.write::<D>(start, &[]);
            if !end.is_empty() {
                self.write_element::<D>("span", "style=\"float:right;padding-left:1em\"", end, &[]);
            }
            self.text += "</span>";
        }
        self.text += "</p>";
    }

    fn write_image<D: Dialect>(&mut self, given: &[(&'static str, String)], children: &[Markup]) {
        let label = given.iter().find(|(name, _)| *name == "aria-label");
        let label = label.map_or("", |(_, label)| label);
        let mut attributes = given.to_vec();
        attributes.retain(|(name, _)| *name != "font-family");
        attributes.extend([
            ("xmlns", "http://www.w3.org/2000/svg".to_owned()),
            ("font-family", FONT_FAMILY.to_owned()),
            ("style", "background:#fff".to_owned()),
        ]);

        let mut svg = String::new();
        write_svg(&mut svg, "svg", &attributes, children);
        let name = format!("{}-{}.svg", self.image_prefix, self.images.len() + 1);
        self.text += &format!(
            "<p><img src=\"{}{name}\" alt=\"{}\" style=\"max-width:100%;height:auto\"/></p>",
            D::IMAGE_FOLDER,
            escape_xml(label)
        );
        self.images.push((name, svg));
    }
}

/// Formats `value` with at most `decimals` decimals, and without trailing zeros.
pub fn format_number(value: f64, decimals: usize) -> String {
    let text = format!("{value:.decimals$}");
    if decimals == 0 { text } else { text.trim_end_matches('0').trim_end_matches('.').to_owned() }
}

/// Appends an element as XML, which forbids some characters that HTML allows.
fn write_svg(svg: &mut String, tag: &str, attributes: &[(&str, String)], children: &[Markup]) {
    *svg += &format!("<{tag}");
    for (name, value) in attributes {
        *svg += &format!(" {name}=\"{}\"", escape_xml(value));
    }
    *svg += ">";

    for child in children {
        if let Markup::Svg { tag, attributes, children, .. } = child {
            write_svg(svg, tag, attributes, children);
        } else if let Markup::Text(text) = child {
            *svg += &escape_xml(text);
        }
    }
    *svg += &format!("</{tag}>");
}
