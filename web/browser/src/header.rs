//! The site's header in the two applications.

use switchyard_navigation::HtmlNode;
use yew::{Html, virtual_dom::VTag};

/// Converts a part of the header to Yew's virtual DOM.
pub fn header_html(node: HtmlNode) -> Html {
    let mut tag = VTag::new(node.tag);
    for (name, value) in node.attributes {
        tag.add_attribute(name, value);
    }
    let text = (!node.text.is_empty()).then(|| node.text.into());
    tag.add_children(node.children.into_iter().map(header_html).chain(text));
    tag.into()
}
