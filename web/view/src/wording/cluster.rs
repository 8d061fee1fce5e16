//! The description of the cluster picture for screen readers.

use super::card::describe_role;
use super::status::{describe_cuts, describe_leadership, describe_worker_status};
use super::{fill_text, narrate, task_summary};
use crate::frame::Frame;
use crate::text::{Lang, Text};

/// Describes the leadership, the network, each control node's log, the workers and the tasks.
pub fn describe_cluster(frame: &Frame, lang: Lang) -> Vec<String> {
    let view = &frame.view;
    let mut sentences = vec![if view.control.is_empty() {
        narrate(frame, lang).text
    } else {
        describe_leadership(frame, lang)
    }];
    sentences.extend(describe_cuts(frame, lang));
    for node in &view.control {
        let role = describe_role(frame, lang, node);
        let log = &node.replica;
        sentences.push(fill_text(
            lang,
            Text::DescribeControlNode,
            &[&node.name, &role, &log.last_index, &log.commit_index],
        ));
    }
    if !view.control.is_empty() && !view.classes.is_empty() {
        let backlog = frame.world().gateway_backlog(0).count;
        sentences.push(fill_text(lang, Text::DescribeGatewayBacklog, &[&backlog]));
    }
    sentences.extend(describe_worker_status(view, lang));
    sentences.extend(Some(task_summary(frame, lang)).filter(|summary| !summary.is_empty()));
    sentences
}
