//! Readers of the markup that the mode renders. They do not see into its components.

use crate::modes::own_raft::RaftRequest;
use crate::native_tests::browser::Browser;
use yew::Callback;
use yew::virtual_dom::{VNode, VTag};

/// Returns the text of the element with this test ID, which is empty if there is none.
pub fn text(browser: &Browser, test_id: &str) -> String {
    let mut text = String::new();
    if let Some(children) = element(browser, test_id).as_ref().and_then(VTag::children) {
        visit(children, &mut |node| {
            if let VNode::VText(piece) = node {
                text += &piece.text;
            }
        });
    }
    text
}

#[track_caller]
pub fn assert_says(browser: &Browser, test_id: &str, words: &str) {
    let text = text(browser, test_id);
    assert!(text.contains(words), "{test_id} lacks {words:?}: {text:?}");
}

/// Returns the kind of the verdict, such as `passed`.
pub fn verdict(browser: &Browser) -> String {
    attribute(&element(browser, "raft-verdict").unwrap(), "data-kind").to_owned()
}

/// Returns the result that the button of the stage with this `number` has in its name.
pub fn stage_result(browser: &Browser, number: usize) -> String {
    let button = element(browser, &format!("raft-stage-{number}")).unwrap();
    attribute(&button, "aria-label").split_once(": ").unwrap().1.to_owned()
}

/// Returns the code in the editor, by downloading it.
pub fn shown_code(browser: &mut Browser) -> String {
    browser.request(RaftRequest::Download);
    browser.tabs[0].downloads.pop().unwrap().1
}

fn element(browser: &Browser, test_id: &str) -> Option<VTag> {
    let page = &browser.tab().page;
    let mut found = None;
    visit(&page.mode()?.view(&page.scene(Callback::noop())), &mut |node| {
        if let VNode::VTag(tag) = node
            && attribute(tag, "data-testid") == test_id
        {
            found = Some(VTag::clone(tag));
        }
    });
    found
}

fn attribute<'a>(tag: &'a VTag, name: &str) -> &'a str {
    tag.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

fn visit(node: &VNode, visitor: &mut dyn FnMut(&VNode)) {
    visitor(node);
    let children = match node {
        VNode::VTag(tag) => tag.children().map_or(&[][..], std::slice::from_ref),
        VNode::VList(list) => list.as_slice(),
        _ => &[],
    };
    for child in children {
        visit(child, visitor);
    }
}
