//! The reference of scenario fields: a page for each top-level field, a section for each type, an
//! entry for each field.

use super::examples::{Example, best_examples_by_field};
use super::schema::{
    Field, Presence, ROOT_TYPE, SCRIPT_TYPE, SHARED_PAGE, TYPE_SECTIONS, TypeSection, description,
    policy_family, referenced_sections, takes_scripts, type_schema,
};
use super::types::{describe_type, documented_values, type_display_name};
use crate::book::{language_folder, read_static};
use crate::learn::element::escape_xml;
use crate::learn::run_cache::RunCache;
use crate::reference;
use crate::reference::policy::PolicyInfo;
use anyhow::{Context as _, Result, ensure};
use mdbook_driver::book::Chapter;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_api::scenario::to_inline_yaml;
use switchyard_view::text::Lang;

/// Reads the Chinese field descriptions, by key.
///
/// # Errors
/// Returns an error if `manual/zh/fields.json` cannot be read or parsed.
pub fn read_chinese_descriptions() -> Result<BTreeMap<String, String>> {
    serde_json::from_str(&read_static("manual/zh/fields.json")?).context("manual/zh/fields.json")
}

/// Returns the HTML entries of the top-level fields, and the chapters for their nested types.
///
/// # Errors
/// Returns an error if a field has no description in `lang` or no scenario uses it.
pub fn pages(lang: Lang, runs: &RunCache) -> Result<(String, Vec<Chapter>)> {
    let writer = FieldPageWriter {
        lang,
        chinese: read_chinese_descriptions()?,
        examples: best_examples_by_field(runs)?,
        policies: reference::all_policies(lang),
    };
    let top_level =
        format!("{}\n\n{}\n", writer.entries(&TYPE_SECTIONS[0])?, writer.field_graph_html());
    let names: BTreeSet<_> = TYPE_SECTIONS[1..]
        .iter()
        .map(|section| (section.page == SHARED_PAGE, &section.page))
        .collect();
    Ok((top_level, names.into_iter().map(|(_, page)| writer.page(page)).collect::<Result<_>>()?))
}

struct FieldPageWriter {
    lang: Lang,
    chinese: BTreeMap<String, String>,
    examples: BTreeMap<String, Example>,
    policies: Vec<PolicyInfo>,
}

impl FieldPageWriter {
    fn page(&self, page: &str) -> Result<Chapter> {
        let label =
            if page == SHARED_PAGE { self.lang.pick("shared types", "通用类型") } else { page };
        let mut text =
            format!("# {}{label}\n\n", self.lang.pick("Scenario fields: ", "场景字段："));
        if let Some(field) =
            TYPE_SECTIONS[0].fields.iter().find(|field| field.key == format!("{ROOT_TYPE}.{page}"))
        {
            text +=
                &format!("<p>{}</p>\n\n", self.description_html(&field.key, field.description)?);
        }
        for section in TYPE_SECTIONS.iter().filter(|section| section.page == page) {
            text += &self.section(section)?;
        }
        Ok(Chapter::new(label, text, format!("fields-{page}.md"), Vec::new()))
    }

    fn section(&self, section: &TypeSection) -> Result<String> {
        let key = section.key;
        let name = type_display_name(section.key, self.lang);
        let path = escape_xml(&section.path);
        let title = if section.page == SHARED_PAGE {
            name
        } else {
            format!("<code>{path}</code> <small>{name}</small>")
        };
        let body = match policy_family(key) {
            Some(family) => self.policies(family),
            None => {
                let intro = self.description_html(key, description(type_schema(key)))?;
                format!(
                    "<p>{intro}</p>{}\n\n{}",
                    self.values(key, type_schema(key))?,
                    self.entries(section)?
                )
            }
        };
        Ok(format!("<h2 id=\"{key}\">{title}</h2>\n\n{body}\n\n"))
    }

    fn entries(&self, section: &TypeSection) -> Result<String> {
        let entries = section
            .fields
            .iter()
            .map(|field| self.entry(field, &field.key[section.key.len() + 1..]));
        Ok(entries.collect::<Result<Vec<_>>>()?.join("\n\n"))
    }

    fn entry(&self, field: &Field, path: &str) -> Result<String> {
        let Field { key, schema, .. } = field;
        let translate = |english, chinese| self.lang.pick(english, chinese);
        let presence = match (field.presence, schema.get("default")) {
            (Presence::Required, _) => translate("required", "必填").to_owned(),
            (Presence::Alternative, _) => translate("one of the alternatives", "多选一").to_owned(),
            (_, None | Some(Value::Null)) => translate("optional", "可选").to_owned(),
            (_, Some(default)) => {
                format!(
                    "{} <code>{}</code>",
                    translate("default", "默认为"),
                    escape_xml(&to_inline_yaml(default))
                )
            }
        };

        let Example { value, scenario, fragment, .. } = self
            .examples
            .get(key)
            .with_context(|| format!("{key}: no scenario uses it; add one to manual/scenarios"))?;
        let (class, name) =
            path.rsplit_once('.').map_or(("field", path), |(_, name)| ("field inner", name));

        Ok(format!(
            "<div class=\"{class}\" id=\"{key}\"><p><a class=\"name\" href=\"#{key}\">{path}</a> <small>{} · {presence}</small></p>\
            <p>{}</p>{}<p class=\"example\"><code>{name}: {}</code> \
            <small>{} <a href=\"../../play/#{fragment}\">{scenario}</a></small></p></div>",
            describe_type(schema, self.lang),
            self.description_html(key, description_without_default(field))?,
            self.values(key, schema)?,
            // Escape braces, since `{{` would start a template marker in the chapter.
            escape_xml(value).replace('{', "&#123;"),
            translate("run in", "运行示例"),
        ))
    }

    fn values(&self, key: &str, schema: &Value) -> Result<String> {
        let item = |(key, value, english): (String, &str, &str)| {
            Ok(format!("<li><code>{value}</code> {}</li>", self.description_html(&key, english)?))
        };
        let items =
            documented_values(key, schema).into_iter().map(item).collect::<Result<String>>()?;
        Ok(if items.is_empty() { items } else { format!("<ul class=\"values\">{items}</ul>") })
    }

    /// Renders the policies of a family (such as all balancers), each with its default parameters
    /// and a link to its reference page.
    fn policies(&self, family: &str) -> String {
        let intro = self.lang.pick("A policy's key alone, or a map from the key to parameters. The examples show every parameter with its default; \
            the policy's page explains them.",
            "只写策略的键，或写成从键到参数的映射。示例列出了每个参数及其默认值，参数的含义见该策略的页面。",
        );
        let entry = |policy: &PolicyInfo| {
            format!(
                "\n\n<div class=\"field\"><p><a class=\"name\" href=\"{0}\">{1}</a> <small><a href=\"{0}\">{2}</a></small></p>\
                <p>{3}</p><p class=\"example\"><code>{4}</code></p></div>",
                self.address(policy),
                policy.key,
                escape_xml(&policy.name),
                to_inline_html(policy.summary),
                escape_xml(&to_inline_yaml(&policy.value)),
            )
        };
        let entries: String =
            self.policies.iter().filter(|policy| policy.family == family).map(entry).collect();
        let script = self
            .lang
            .pick("A policy of your own, written as a script.", "用脚本编写的自定义策略。");
        let script = format!(
            "\n\n<div class=\"field\"><p><a class=\"name\" href=\"#{SCRIPT_TYPE}\">script</a></p><p>{script}</p></div>"
        );
        let intro = if entries.is_empty() { String::new() } else { format!("<p>{intro}</p>") };
        format!("{intro}{entries}{}", if takes_scripts(family) { script.as_str() } else { "" })
    }

    fn address(&self, policy: &PolicyInfo) -> String {
        format!("../../reference/{}/{}", language_folder(self.lang), policy.page_file_name())
    }

    /// Embeds the graph that `book.js` uses to resolve `fields.html#at=nodes.0.cpu`. It maps each
    /// parent key and field name to the URL of the field's entry, followed by the keys under which
    /// its nested fields are found.
    fn field_graph_html(&self) -> String {
        let mut graph = BTreeMap::<String, Map<String, Value>>::new();
        for (section, field) in TYPE_SECTIONS
            .iter()
            .flat_map(|section| section.fields.iter().map(move |field| (section, field)))
        {
            let (parent, name) = field.key.rsplit_once('.').unwrap_or_default();
            let mut edge = vec![section.anchor_url(&field.key), field.key.clone()];
            edge.extend(
                referenced_sections(field.schema).into_iter().map(|(key, _)| key.to_owned()),
            );
            graph.entry(parent.to_owned()).or_default().insert(name.to_owned(), json!(edge));
        }
        for policy in &self.policies {
            let edges = graph.entry(format!("{}_policy", policy.family)).or_default();
            edges.insert(policy.key.to_owned(), json!([self.address(policy)]));
        }
        format!("<div hidden data-fields=\"{}\"></div>", escape_xml(&json!(graph).to_string()))
    }

    fn description_html(&self, key: &str, english: &str) -> Result<String> {
        let text = if self.lang == Lang::Zh {
            self.chinese.get(key).map_or("", String::as_str)
        } else {
            english
        };
        ensure!(
            !text.is_empty(),
            "{key} has no description; the Chinese ones are in manual/zh/fields.json"
        );
        Ok(to_inline_html(text))
    }
}

/// Returns the English description, dropping its final sentence about the default if the entry's
/// first line already shows that value.
pub(super) fn description_without_default(field: &Field) -> &str {
    let has_value = !field.schema["default"].is_null();
    match field.description.rsplit_once("Default ") {
        Some((before, _)) if has_value => before,
        _ => field.description,
    }
}

/// Converts a description to single-line HTML, with backticks marking code.
fn to_inline_html(text: &str) -> String {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => escape_xml(part),
        _ => format!("<code>{}</code>", escape_xml(part)),
    };
    text.replace('\n', " ").split('`').enumerate().map(part).collect()
}
