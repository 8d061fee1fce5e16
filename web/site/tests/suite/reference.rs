//! Checks every policy's page in the reference book, in both languages. The tests iterate over the
//! table of each policy family (queues, balancers and so on), so a new policy is covered
//! automatically.

use std::collections::BTreeMap;
use std::sync::LazyLock;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::builtin;
use switchyard_api::builtin::shown::evaluate_expectations;
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::expect::ExpectationResult;
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::place::Place;
use switchyard_api::policy::Family;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::race;
use switchyard_api::retry::Retry;
use switchyard_api::scenario::Scenario;
use switchyard_api::standby::Standby;
use switchyard_books::LANGUAGES;
use switchyard_books::learn::chapter::expand_chapter;
use switchyard_books::reference::policy::PolicyInfo;
use switchyard_books::reference::{BOOK, all_policies, page};
use switchyard_view::text::Lang;

/// Returns the expanded Markdown of every page, by file stem. The pages are built once for all
/// tests.
fn pages(lang: Lang) -> &'static BTreeMap<String, String> {
    static ENGLISH: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| build_pages(Lang::En));
    static CHINESE: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| build_pages(Lang::Zh));
    if lang == Lang::Zh { &CHINESE } else { &ENGLISH }
}

fn build_pages(lang: Lang) -> BTreeMap<String, String> {
    let runs = BOOK.new_run_cache();
    let mut book = (BOOK.load_chapters)(lang, &runs).expect("the book is written");
    let mut pages = BTreeMap::new();
    book.for_each_chapter_mut(|chapter| {
        let key = chapter
            .path
            .as_ref()
            .and_then(|path| path.file_stem())
            .expect("a file")
            .to_string_lossy();
        let text = expand_chapter(&key, &chapter.content, &runs, lang)
            .unwrap_or_else(|error| panic!("{key}: {error:#}"));
        pages.insert(key.into_owned(), text);
    });
    pages
}

fn demo_scenario(policy: &PolicyInfo) -> (&'static str, Scenario) {
    let key = policy
        .demo_scenario()
        .unwrap_or_else(|| panic!("{}: no built-in scenario shows it", policy.page_stem()));
    (key, builtin::scenario(key).expect("the scenario is built in"))
}

#[test]
fn every_entry_of_every_table_is_a_policy_of_the_book() {
    fn keys<F: Family>() -> Vec<String> {
        F::TABLE.iter().map(|entry| format!("{}-{}", F::NAME, entry.key)).collect()
    }
    let tables = [
        keys::<Queue>(),
        keys::<Balance>(),
        keys::<Place>(),
        keys::<Predict>(),
        keys::<Consensus>(),
        keys::<Retry>(),
        keys::<Guard>(),
        keys::<Admit>(),
        keys::<Detection>(),
        keys::<Heal>(),
        keys::<Standby>(),
    ];
    let found: Vec<_> = all_policies(Lang::En).iter().map(PolicyInfo::page_stem).collect();
    assert_eq!(found, tables.concat());
}

#[test]
fn every_policy_has_a_page_with_its_parts_in_both_languages() {
    for (lang, folder) in LANGUAGES {
        let pages = pages(lang);
        for policy in all_policies(lang) {
            let page_name = format!("{folder}/{}", policy.page_stem());
            let page =
                pages.get(&policy.page_stem()).unwrap_or_else(|| panic!("{page_name}: no page"));
            assert!(
                page.starts_with(&format!("# {}\n\n{}\n", policy.name, policy.summary)),
                "{page_name}: name and summary"
            );
            let escaped = |text: &str| switchyard_books::learn::element::escape_xml(text);
            assert!(
                page.contains(&format!("<code>{}: {}</code>", policy.path, policy.key)),
                "{page_name}: key"
            );
            assert!(
                policy.source.is_empty() || page.contains(&escaped(policy.source)),
                "{page_name}: source"
            );
            assert!(
                !policy.source.is_empty() || (policy.family, policy.key) == ("consensus", "none"),
                "{page_name}: no source"
            );

            for param in policy.params {
                let rest = page
                    .split_once(&format!("<code>{}</code></th>", param.key))
                    .map(|(_, rest)| rest);
                let row = rest.and_then(|rest| rest.split_once("</tr>")).map(|(row, _)| row);
                let row = row.unwrap_or_else(|| panic!("{page_name}: {} is missing", param.key));
                assert!(
                    row.contains(&escaped(&page::describe_range(param.kind, lang))),
                    "{page_name}: {}",
                    param.key
                );
                assert_eq!(
                    row.contains(&escaped(param.help)),
                    lang == Lang::En,
                    "{page_name}: help of {}",
                    param.key
                );
            }

            let family = &pages[policy.family];
            assert!(
                family.contains(&format!(
                    "<a href=\"{}\">{}</a>",
                    policy.page_file_name(),
                    policy.name
                )),
                "{page_name}: overview"
            );
            assert_figure_is_complete(&page_name, page);
        }
    }
}

/// Asserts that the page has an interactive figure with non-empty static images, a transcript and a
/// playground link.
fn assert_figure_is_complete(page_name: &str, page: &str) {
    let (_, element) = page
        .split_once("<switchyard-figure scenario=\"")
        .unwrap_or_else(|| panic!("{page_name}: no figure"));
    let (link, _) = element.split_once('"').expect("a value has an end");
    let link = switchyard_api::link::RunLink::decode(link)
        .unwrap_or_else(|error| panic!("{page_name}: {error}"));
    assert!(
        link.open().is_ok_and(|(_, divergence)| divergence.is_none()),
        "{page_name}: the figure is another run"
    );

    let (static_fallback, _) =
        element.split_once("</switchyard-figure>").expect("an element has an end");
    let svgs: Vec<_> = static_fallback
        .split("<svg xmlns")
        .skip(1)
        .map(|svg| svg.split_once("</svg>").expect("a whole picture").0)
        .collect();
    assert!(svgs.len() >= 2, "{page_name}: a still for wide and one for narrow screens");
    for svg in svgs {
        assert!(svg.contains("<title"), "{page_name}: a still in words");
        assert!(svg.contains("<desc"), "{page_name}: a still in words");
        let shapes =
            ["<rect", "<path", "<circle"].map(|tag| svg.matches(tag).count()).iter().sum::<usize>();
        assert!(shapes > 3, "{page_name}: a still with {shapes} marks is empty");
        assert_tags_are_balanced(page_name, svg);
    }

    let (_, transcript) =
        static_fallback.split_once("<details class=\"transcript\">").expect("a transcript");
    assert!(transcript.matches("<li>").count() > 0, "{page_name}: nothing has happened");
    assert!(
        page.contains("<p class=\"open\"><a href=\"[[root]]play/#"),
        "{page_name}: no link into the playground"
    );
}

/// Asserts that every tag opened in `svg` is closed.
fn assert_tags_are_balanced(page_name: &str, svg: &str) {
    let mut open = Vec::new();
    for tag in svg.split('<').skip(1).filter_map(|part| part.split('>').next()) {
        match tag.strip_prefix('/') {
            Some(name) => assert_eq!(open.pop(), Some(name), "{page_name}: </{name}>"),
            None if tag.ends_with('/') => {}
            None => open.push(tag.split_whitespace().next().unwrap_or_default()),
        }
    }
    assert!(open.is_empty(), "{page_name}: {open:?}");
}

#[test]
fn demo_scenario_meets_its_expectations_and_distinguishes_its_policy() {
    for policy in all_policies(Lang::En) {
        let (key, scenario) = demo_scenario(&policy);
        let expectations =
            evaluate_expectations(&scenario, &[]).unwrap_or_else(|| panic!("{key} does not run"));
        assert!(!expectations.is_empty(), "{key} claims nothing");
        for expectation in expectations {
            assert!(expectation.is_met(), "{key}: {expectation}");
        }
        // The neighbours are the adjacent policies in the family's table.
        let is_distinctive = policy.neighbours.iter().any(|other| {
            let expectations = evaluate_expectations(&scenario, &[(policy.path, other)]);
            expectations
                .is_none_or(|expectations| !expectations.iter().all(ExpectationResult::is_met))
        });
        assert!(
            is_distinctive,
            "{}: {key} would be the same under its neighbours",
            policy.page_stem()
        );
    }
}

#[test]
fn yaml_snippet_selects_its_policy() {
    for policy in all_policies(Lang::En) {
        let (_, demo) = demo_scenario(&policy);
        let text = format!(
            "version: 1\nuntil: 60s\nnodes: [{{count: 2}}]\n{}",
            page::yaml_snippet(&policy, &demo)
        );
        let scenario = Scenario::parse(&text)
            .unwrap_or_else(|error| panic!("{}: {error}\n{text}", policy.page_stem()));
        let chosen = serde_json::to_value(&scenario).expect("plain data");
        let part = policy.path.split('.').fold(&chosen, |value, part| &value[part]);
        let left_out = part.is_null() && policy.is_default;
        assert!(
            left_out || *part == policy.value,
            "{}: {part} is not {}",
            policy.page_stem(),
            policy.value
        );
    }
}

#[test]
fn commands_on_policy_pages_are_valid() {
    let pages = pages(Lang::En);
    for policy in all_policies(Lang::En) {
        let page = &pages[&policy.page_stem()];
        let command = |start: &str| page.lines().find_map(|line| line.strip_prefix(start));
        let (key, scenario) = demo_scenario(&policy);
        let set = command("switchyard run my.yaml --set ")
            .expect("a way to choose it")
            .split_once('=')
            .expect("a path");
        assert!(scenario.with(&[set]).is_ok(), "{}: {set:?}", policy.page_stem());
        // A race runs the scenario once for each value of an axis (a varied setting), each in its
        // own lane.
        let Some(race) = command(&format!("switchyard race {key} --policy ")) else { continue };
        let settings =
            race::combine_axes(&[race::parse_axis(race).expect("an axis")]).expect("a few lanes");
        assert!(race::lanes(&scenario, &settings).is_ok(), "{}: {race}", policy.page_stem());
        let (_, link) = page
            .split_once("<p class=\"race\"><a href=\"[[root]]play/#")
            .expect("a link to the race");
        let link =
            switchyard_api::link::RunLink::decode(link.split('"').next().unwrap_or_default())
                .expect("a good link");
        assert_eq!(link.lanes.len(), settings.len(), "{}", policy.page_stem());
    }
}
