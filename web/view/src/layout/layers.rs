//! Layered layout of a dependency graph: each box is placed in its layer, as near as possible to
//! its dependencies. An edge that crosses a layer gets its own channel there, so that it runs
//! beside boxes and never behind them.
//!
//! Layers are arranged left to right or top to bottom. Coordinates are computed as (along, across),
//! where "along" leads from one layer to the next, and are converted to (x, y) on output.

use std::collections::BTreeMap;
use switchyard_api::order::Sort as _;

/// The margin around the whole graph.
pub const MARGIN: u32 = 8;

/// The height of an edge label.
const LABEL_HEIGHT: u32 = 12;

/// A node of the graph to lay out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GraphItem {
    /// The index of the item's layer, which must come after the layers of all its dependencies.
    pub layer: usize,
    /// The indexes of the items that this item depends on.
    pub dependencies: Vec<usize>,
}

/// The dimensions of the layout, in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LayerSizes {
    /// The width and height of a box.
    pub cell: (u32, u32),
    /// The gap between two layers.
    pub layer_gap: u32,
    /// The gap between two boxes of a layer.
    pub gap: u32,
    /// The breadth of the channel in which an edge crosses a layer.
    pub channel: u32,
    /// The number of boxes per layer when there are no dependencies.
    pub rows: usize,
    /// Whether the layers are arranged top to bottom.
    pub is_vertical: bool,
}

/// The top left corner of a box.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// The distance from the left edge.
    pub x: u32,
    /// The distance from the top edge.
    pub y: u32,
}

/// An edge from an item to another that depends on it.
#[derive(Clone, Debug, PartialEq)]
pub struct GraphEdge {
    /// The index of the dependency.
    pub from: usize,
    /// The index of the dependent item.
    pub to: usize,
    /// The data of an SVG path.
    pub path: String,
    /// The position at which the edge's label ends, just before the end of the edge.
    pub label_position: (u32, u32),
}

/// An entry of a layer: the box of an item, or the channel of an edge (from, to) that crosses the
/// layer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Slot {
    Box(usize),
    Channel(usize, usize),
}

/// A computed layout: the positions of all boxes and the edges between them.
#[derive(Clone, Debug, PartialEq)]
pub struct LayeredLayout {
    /// The item indexes of each layer, in display order.
    layers: Vec<Vec<usize>>,
    positions: Vec<Position>,
    edges: Vec<GraphEdge>,
    sizes: LayerSizes,
    /// The total width, in pixels.
    pub width: u32,
    /// The total height, in pixels.
    pub height: u32,
}

impl LayeredLayout {
    /// Lays out `items`.
    pub fn new(items: &[GraphItem], sizes: LayerSizes) -> Self {
        let slots = slots(items, sizes.rows);
        let has_no_edges = items.iter().all(|item| item.dependencies.is_empty());
        let (along, across) = sizes.extents();
        let breadth = |slot: &Slot| match slot {
            Slot::Box(_) => across + sizes.gap,
            Slot::Channel(..) => sizes.channel,
        };
        let layer_breadth =
            |layer: &[Slot]| layer.iter().map(breadth).sum::<u32>().saturating_sub(sizes.gap);
        let max_breadth =
            slots.iter().map(|layer| layer_breadth(layer)).max().unwrap_or(0).max(across);

        // The (along, across) coordinates of each item's corner.
        let mut corners = vec![(0, 0); items.len()];
        let mut channels: BTreeMap<(usize, usize), Vec<(u32, u32)>> = BTreeMap::new();
        for (layer_index, layer) in slots.iter().enumerate() {
            // Short layers are centred, unless there are no dependencies.
            let start = MARGIN + layer_index as u32 * (along + sizes.layer_gap);
            let mut offset = MARGIN
                + if has_no_edges {
                    0
                } else {
                    max_breadth.saturating_sub(layer_breadth(layer)) / 2
                };
            for slot in layer {
                match *slot {
                    Slot::Box(index) => corners[index] = (start, offset),
                    Slot::Channel(from, to) => {
                        channels.entry((from, to)).or_default().push((start, offset))
                    }
                }
                offset += breadth(slot);
            }
        }

        let length =
            MARGIN * 2 + (slots.len().max(1) as u32 - 1) * (along + sizes.layer_gap) + along;
        let (width, height) = sizes.orient((length, MARGIN * 2 + max_breadth));
        let only_boxes =
            |layer: &Vec<Slot>| layer.iter().filter_map(|slot| slot.box_index()).collect();
        let layers = slots.iter().map(only_boxes).collect();
        let lines = route_edges(items, &corners, &channels, sizes);
        let to_position = |corner: &(u32, u32)| {
            let (x, y) = sizes.orient(*corner);
            Position { x, y }
        };
        Self {
            layers,
            positions: corners.iter().map(to_position).collect(),
            edges: lines,
            sizes,
            width,
            height,
        }
    }

    /// Returns the number of boxes and channels that a layout of `items` would have.
    pub fn slot_count(items: &[GraphItem]) -> usize {
        let channels = |item: &GraphItem| {
            let crossed_layers = |from: &usize| {
                item.layer.saturating_sub(items.get(*from).map_or(0, |from| from.layer) + 1)
            };
            item.dependencies.iter().map(crossed_layers).sum::<usize>()
        };
        items.iter().map(channels).sum::<usize>() + items.len()
    }

    /// Returns the top left corner of the box of `item`.
    pub fn position(&self, item: usize) -> Option<Position> {
        self.positions.get(item).copied()
    }

    /// Returns the width and height of a box.
    pub fn box_size(&self) -> (u32, u32) {
        self.sizes.cell
    }

    /// Returns the edges between boxes.
    pub fn edges(&self) -> impl Iterator<Item = &GraphEdge> {
        self.edges.iter()
    }

    /// Returns the neighbours of `item` as `[left, right, above, below]`.
    pub fn neighbours(&self, item: usize) -> [Option<usize>; 4] {
        let layer_index = self.layers.iter().position(|layer| layer.contains(&item));
        let Some((layer_index, origin)) = layer_index.zip(self.position(item)) else {
            return [None; 4];
        };
        let distance = |other: &usize| {
            let position = self.positions[*other];
            if self.sizes.is_vertical {
                position.x.abs_diff(origin.x)
            } else {
                position.y.abs_diff(origin.y)
            }
        };
        let nearest = |layer_index: Option<usize>| {
            self.layers.get(layer_index?)?.iter().copied().min_by_key(distance)
        };
        let layer = &self.layers[layer_index];
        let row = layer.iter().position(|other| *other == item).unwrap_or(0);
        let item_in_row = |row: Option<usize>| layer.get(row?).copied();
        let layers = [nearest(layer_index.checked_sub(1)), nearest(Some(layer_index + 1))];
        let rows = [item_in_row(row.checked_sub(1)), item_in_row(Some(row + 1))];
        let [first, second] = if self.sizes.is_vertical { [rows, layers] } else { [layers, rows] };
        [first[0], first[1], second[0], second[1]]
    }
}

impl LayerSizes {
    /// Returns the size of a box as (along, across).
    fn extents(self) -> (u32, u32) {
        self.orient(self.cell)
    }

    /// Converts (along, across) to (x, y), or the reverse.
    fn orient(self, (along, across): (u32, u32)) -> (u32, u32) {
        if self.is_vertical { (across, along) } else { (along, across) }
    }
}

impl Slot {
    fn box_index(self) -> Option<usize> {
        match self {
            Self::Box(index) => Some(index),
            Self::Channel(..) => None,
        }
    }
}

/// Returns the slots of each layer, in display order.
fn slots(items: &[GraphItem], rows: usize) -> Vec<Vec<Slot>> {
    let count = items.iter().map(|item| item.layer + 1).max().unwrap_or(0);
    if count == 1 {
        let all: Vec<Slot> = (0..items.len()).map(Slot::Box).collect();
        return all.chunks(rows).map(<[Slot]>::to_vec).collect();
    }

    let mut layers: Vec<Vec<Slot>> = vec![Vec::new(); count];
    for (index, item) in items.iter().enumerate() {
        layers[item.layer].push(Slot::Box(index));
        for from in &item.dependencies {
            let crossed_layers =
                items.get(*from).map_or(item.layer, |from| from.layer + 1)..item.layer;
            for layer_index in crossed_layers {
                layers[layer_index].push(Slot::Channel(*from, index));
            }
        }
    }

    // The relative position of each slot within its layer, from 0 to 1.
    let mut positions: BTreeMap<Slot, f64> = BTreeMap::new();
    for (layer_index, layer) in layers.iter_mut().enumerate() {
        let predecessor_position = |from: usize, to: usize| match layer_index {
            0 => 0.0,
            _ => *positions
                .get(&Slot::Channel(from, to))
                .or_else(|| positions.get(&Slot::Box(from)))
                .unwrap_or(&0.5),
        };
        // Barycentre heuristic: each slot prefers the mean position of its dependencies.
        let preferred_position = |slot: &Slot| match *slot {
            Slot::Channel(from, to) => predecessor_position(from, to),
            Slot::Box(index) if items[index].dependencies.is_empty() => {
                index as f64 / items.len() as f64
            }
            Slot::Box(index) => {
                let dependencies = &items[index].dependencies;
                dependencies.iter().map(|from| predecessor_position(*from, index)).sum::<f64>()
                    / dependencies.len() as f64
            }
        };

        let mut preferences: Vec<(f64, Slot)> =
            layer.iter().map(|slot| (preferred_position(slot), *slot)).collect();
        preferences.order_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
        let size = preferences.len().max(1) as f64;
        for (row, (_, slot)) in preferences.iter().enumerate() {
            positions.insert(*slot, (row as f64 + 0.5) / size);
        }
        *layer = preferences.into_iter().map(|(_, slot)| slot).collect();
    }
    layers
}

fn route_edges(
    items: &[GraphItem],
    corners: &[(u32, u32)],
    channels: &BTreeMap<(usize, usize), Vec<(u32, u32)>>,
    sizes: LayerSizes,
) -> Vec<GraphEdge> {
    let (along, across) = sizes.extents();
    let mut lines = Vec::new();
    for (to, item) in items.iter().enumerate() {
        let (target_along, target_across) = corners[to];
        // Order incoming edges by where they come from, so that they do not cross just before the
        // box.
        let incoming_offset = |from: &usize| {
            let channel = channels.get(&(*from, to)).and_then(|channel| channel.last());
            let (_, offset) = channel.copied().unwrap_or(corners[*from]);
            offset
        };
        let mut dependencies = item.dependencies.clone();
        dependencies.order_by_key(|from| (incoming_offset(from), *from));

        let count = dependencies.len() as u32;
        for (row, from) in dependencies.into_iter().enumerate() {
            let (start_along, start_across) = corners[from];
            let end = (target_along, target_across + across * (row as u32 + 1) / (count + 1));
            let mut points = vec![(start_along + along, start_across + across / 2)];
            for &(channel_along, channel_across) in channels.get(&(from, to)).into_iter().flatten()
            {
                points.extend([
                    (channel_along, channel_across + sizes.channel / 2),
                    (channel_along + along, channel_across + sizes.channel / 2),
                ]);
            }
            points.push(end);

            let (x, y) = sizes.orient(end);
            // In a vertical layout, edges end side by side, so each label gets its own text line.
            let raised =
                if sizes.is_vertical { LABEL_HEIGHT * (count - 1 - row as u32) } else { 0 };
            let label = (x.saturating_sub(8), y.saturating_sub(4 + raised));
            lines.push(GraphEdge { from, to, path: path(&points, sizes), label_position: label });
        }
    }
    lines
}

/// Returns SVG path data with curves between layers and straight lines through channels.
fn path(points: &[(u32, u32)], sizes: LayerSizes) -> String {
    let format_point = |point: (u32, u32)| {
        let (x, y) = sizes.orient(point);
        format!("{x} {y}")
    };
    let mut data = format!("M{}", format_point(points[0]));
    for pair in points.windows(2) {
        let [(from_along, from_across), (to_along, to_across)] = [pair[0], pair[1]];
        if from_across == to_across {
            data += &format!("L{}", format_point((to_along, to_across)));
        } else {
            let bend = to_along.saturating_sub(from_along) / 2;
            data += &format!(
                "C{} {} {}",
                format_point((from_along + bend, from_across)),
                format_point((to_along - bend, to_across)),
                format_point((to_along, to_across))
            );
        }
    }
    data
}

/// Shortens `name` to at most `max_chars` characters, ending with an ellipsis if it was cut.
pub fn truncate(name: &str, max_chars: usize) -> String {
    match name.chars().nth(max_chars) {
        Some(_) => name.chars().take(max_chars - 1).chain(['…']).collect(),
        None => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZES: LayerSizes = LayerSizes {
        cell: (164, 58),
        layer_gap: 112,
        gap: 14,
        channel: 24,
        rows: 3,
        is_vertical: false,
    };

    /// Parses items from text such as `1:1,2 0 0`. Each word is a layer, optionally followed by
    /// dependencies.
    fn items(text: &str) -> Vec<GraphItem> {
        let item = |text: &str| {
            let (layer, dependencies) = text.split_once(':').unwrap_or((text, ""));
            let dependencies = dependencies
                .split(',')
                .filter(|need| !need.is_empty())
                .map(|need| need.parse().unwrap());
            GraphItem { layer: layer.parse().unwrap(), dependencies: dependencies.collect() }
        };
        text.split(' ').map(item).collect()
    }

    const FOUR_ITEMS: &str = "1:1,2 0 0 1:2";

    #[test]
    fn items_are_placed_in_their_layer_near_their_dependencies() {
        let layers = LayeredLayout::new(&items(FOUR_ITEMS), SIZES);
        assert_eq!(layers.layers, [vec![1, 2], vec![0, 3]]);
        assert_eq!(layers.position(3), Some(Position { x: MARGIN + 276, y: MARGIN + 58 + 14 }));
        assert_eq!(layers.width, MARGIN * 2 + 276 + 164);
        assert_eq!(layers.height, MARGIN * 2 + 2 * 58 + 14);
        let vertical =
            LayeredLayout::new(&items(FOUR_ITEMS), LayerSizes { is_vertical: true, ..SIZES });
        assert_eq!(
            vertical.position(3),
            Some(Position { x: MARGIN + 164 + 14, y: MARGIN + 58 + 112 })
        );
        assert_eq!(vertical.width, MARGIN * 2 + 2 * 164 + 14);
        assert_eq!(vertical.height, MARGIN * 2 + 2 * 58 + 112);
    }

    #[test]
    fn neighbours_are_the_nearest_boxes_in_each_direction() {
        let layers = LayeredLayout::new(&items(FOUR_ITEMS), SIZES);
        assert_eq!(layers.neighbours(1), [None, Some(0), None, Some(2)]);
        assert_eq!(layers.neighbours(3), [Some(2), None, Some(0), None]);
        let vertical =
            LayeredLayout::new(&items(FOUR_ITEMS), LayerSizes { is_vertical: true, ..SIZES });
        let label_ys: Vec<_> = vertical.edges().take(2).map(|line| line.label_position.1).collect();
        assert_eq!(
            label_ys[1] - label_ys[0],
            LABEL_HEIGHT,
            "words of two lines to one box do not run into each other"
        );
        assert_eq!(vertical.neighbours(1), [None, Some(2), None, Some(0)]);
        assert_eq!(vertical.neighbours(9), [None; 4]);
    }

    #[test]
    fn a_line_that_passes_a_layer_has_a_channel_beside_its_boxes() {
        let all = items("2:1,2 0 1:1");
        assert_eq!(LayeredLayout::slot_count(&all), 4);
        let layers = LayeredLayout::new(&all, SIZES);
        let line = layers.edges().find(|line| (line.from, line.to) == (1, 0)).unwrap();
        let middle_box = layers.position(2).unwrap();
        let x = MARGIN + 276;
        let y = line.path.split('L').nth(1).unwrap().split(' ').nth(1).unwrap();
        let y: u32 = y.split(|c: char| !c.is_ascii_digit()).next().unwrap().parse().unwrap();
        assert!(
            y < middle_box.y || y > middle_box.y + 58,
            "{y} is beside the box at {middle_box:?}"
        );
        assert!(line.path.contains(&format!("{x} {y}")));
    }

    #[test]
    fn independent_items_wrap_into_layers() {
        let layers = LayeredLayout::new(&items("0 0 0 0"), SIZES);
        assert_eq!(layers.layers.iter().map(Vec::len).collect::<Vec<_>>(), [3, 1]);
        assert_eq!(layers.edges().count(), 0);
        assert_eq!(layers.position(3).map(|position| position.y), Some(MARGIN), "from the top");
        assert_eq!(LayeredLayout::new(&[], SIZES).edges().count(), 0);
    }

    #[test]
    fn long_names_are_cut() {
        assert_eq!(truncate("web", 4).as_str(), "web");
        assert_eq!(truncate("database", 4).as_str(), "dat…");
    }
}
