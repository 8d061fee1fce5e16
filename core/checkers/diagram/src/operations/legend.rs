//! The legend of a picture of operations: its shapes, and what it leaves out.

use super::JudgedHistory;
use super::bars::{self, BarKind};
use super::row_layout::RowLayout;
use super::scene::Scene;
use crate::labels::key_name;
use crate::window;
use std::collections::BTreeSet;
use switchyard_sort::CollectOrdered as _;
use switchyard_text::translate;

/// Explains each shape in `scene`, the shown part of a history that was checked for consistency.
pub(super) fn shapes(judged: &JudgedHistory, scene: &Scene, layout: &RowLayout) -> Vec<String> {
    let language = judged.labels.language;
    let kinds: BTreeSet<_> =
        scene.bars.iter().map(|bar| bars::kind(judged, scene, bar)).collect_ordered();
    let explain = |kind| match kind {
        BarKind::Mutating => translate!(language, "Filled: changes the state.", "实心：改变状态。"),
        BarKind::ReadOnly => {
            translate!(language, "Outlined: changes nothing.", "空心：不改变状态。")
        }
        BarKind::Pending if scene.violation_time.is_some() => {
            translate!(language, "Dashed: no answer yet at the line.", "虚线框：到红线时尚无应答。")
        }
        BarKind::Pending => translate!(language, "Dashed: never answered.", "虚线框：没有应答。"),
        BarKind::Failed => translate!(language, "Struck out: failed.", "斜线：失败。"),
        BarKind::Culprit => translate!(
            language,
            "Thick red edge: violates the model.",
            "红色粗框：违反一致性模型。"
        ),
    };
    // Points mark the instants at which operations take effect.
    let points = if layout.has_numbers {
        translate!(language, "Number: place in the order.", "数字：在顺序中的位置。")
    } else {
        translate!(language, "Dot: takes effect.", "圆点：生效的时刻。")
    };
    kinds.into_iter().map(explain).chain((!layout.points.is_empty()).then_some(points)).collect()
}

pub(super) fn omissions(judged: &JudgedHistory, scene: &Scene) -> Vec<String> {
    let language = judged.labels.language;
    let keys = judged.index.keys.len();
    let left_out = scene.left_out;

    let mut sentences = Vec::new();
    if !scene.axis.is_linear() {
        sentences.push(translate!(
            language,
            "The time axis is not to scale.",
            "时间轴只保持先后，不按比例。"
        ));
    }
    if keys > 1
        && let Some(key) = scene.key.map(key_name)
    {
        sentences.push(translate!(
            language,
            "Key {key}, one of {keys}.",
            "图中为键 {key}，共 {keys} 个键。"
        ));
    }
    sentences.push(window::describe(judged.labels.time_format, scene.window, scene.full_range));
    if left_out > 0 {
        sentences.push(translate!(
            language,
            "Operations left out: {left_out}.",
            "另有 {left_out} 个操作未画出。"
        ));
    }
    sentences
}
