//! The layout of the worker heat map: the position and load level of each tile. All functions are
//! pure.

use super::card::workers_on_page;
use std::ops::Range;
use switchyard_api::ids::{NodeId, RegionId};
use switchyard_api::view::{Health, View, WorkerView};
use switchyard_diagram::svg::{Area, svg_number};

/// The height of a region's name.
const NAME_HEIGHT: f64 = 16.0;

/// A worker's square.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tile {
    pub id: NodeId,
    pub x: f64,
    pub y: f64,
    pub size: f64,
}

/// The positions of the map's tiles and region names.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MapLayout {
    /// One tile for each worker.
    pub tiles: Vec<Tile>,
    /// Each region's name with its baseline. Empty if there is one region, or too many to name.
    pub region_labels: Vec<(String, f64)>,
}

impl MapLayout {
    /// Lays out a `page` of the workers in service in `area`.
    pub fn from_view(view: &View, page: &Range<usize>, area: Area) -> Self {
        let workers = workers_on_page(view, page)
            .map(|worker| (worker.id, worker.region, worker.region_name.as_str()));
        Self::new(workers, area)
    }

    /// Formats the `page` and the `area` of a map as the value of an attribute.
    pub fn attribute(page: &Range<usize>, area: Area) -> String {
        [area.x, area.y, area.width, area.height, page.start as f64, page.end as f64]
            .map(svg_number)
            .join(" ")
    }

    /// Repeats the layout that [`Self::attribute`] has formatted.
    pub fn from_attribute(view: &View, value: &str) -> Option<Self> {
        let mut numbers = value.split(' ');
        let mut next = || numbers.next()?.parse::<f64>().ok();
        let area = Area::new(next()?, next()?, next()?, next()?);
        Some(Self::from_view(view, &(next()? as usize..next()? as usize), area))
    }

    /// Lays out the workers with the largest tiles that fit. Workers are grouped by region, and
    /// regions are stacked vertically.
    fn new<'a>(
        workers: impl Iterator<Item = (NodeId, RegionId, &'a str)>,
        Area { x: left, y: mut top, width, height }: Area,
    ) -> Self {
        let workers: Vec<_> = workers.collect();
        let mut regions: Vec<(RegionId, &str, Vec<usize>)> = Vec::new();
        for (index, (_, region, name)) in workers.iter().enumerate() {
            match regions.iter_mut().find(|(id, ..)| *id == *region) {
                Some((.., indexes)) => indexes.push(index),
                None => regions.push((*region, name, vec![index])),
            }
        }

        let has_names = regions.len() > 1 && regions.len() as f64 * NAME_HEIGHT <= 0.7 * height;
        let name_height = if has_names { NAME_HEIGHT } else { 0.0 };
        let total_height = |size: f64| {
            let columns = (width / size).floor().max(1.0);
            regions
                .iter()
                .map(|(.., indexes)| (indexes.len() as f64 / columns).ceil() * size + name_height)
                .sum::<f64>()
        };
        let mut size = 96.0;
        while size > 1.0 && total_height(size) > height {
            size = if size > 8.0 { size - 1.0 } else { size - 0.25 };
        }

        let columns = (width / size).floor().max(1.0) as usize;
        let mut layout = Self {
            tiles: vec![Tile { id: NodeId(0), x: 0.0, y: 0.0, size }; workers.len()],
            region_labels: Vec::new(),
        };
        for (_, name, indexes) in &regions {
            if name_height > 0.0 {
                layout.region_labels.push(((*name).to_owned(), top + NAME_HEIGHT - 5.0));
            }
            top += name_height;
            for (n, index) in indexes.iter().enumerate() {
                let x = left + (n % columns) as f64 * size;
                let y = top + (n / columns) as f64 * size;
                layout.tiles[*index] = Tile { id: workers[*index].0, x, y, size };
            }
            top += indexes.len().div_ceil(columns) as f64 * size;
        }
        layout
    }

    /// Returns the worker whose tile contains the point.
    pub fn worker_at(&self, x: f64, y: f64) -> Option<NodeId> {
        let inside = |tile: &&Tile| {
            x >= tile.x && y >= tile.y && x < tile.x + tile.size && y < tile.y + tile.size
        };
        self.tiles.iter().find(inside).map(|tile| tile.id)
    }

    /// Returns the tile of a worker.
    pub fn tile(&self, id: NodeId) -> Option<&Tile> {
        self.tiles.iter().find(|tile| tile.id == id)
    }

    /// Returns the worker nearest to the position `columns` and `rows` away from `current`, or the
    /// first worker if there is no current one.
    pub fn neighbour(&self, current: Option<NodeId>, columns: i64, rows: i64) -> Option<NodeId> {
        let Some(current) = current.and_then(|id| self.tile(id)) else {
            return self.tiles.first().map(|tile| tile.id);
        };
        let x = current.x + columns as f64 * current.size;
        let y = current.y + rows as f64 * current.size;
        let distance = |tile: &Tile| (tile.x - x).abs() + (tile.y - y).abs();
        let in_direction = self.tiles.iter().filter(|tile| {
            (columns == 0 || (tile.x - current.x) * columns as f64 > 0.0)
                && (rows == 0 || (tile.y - current.y) * rows as f64 > 0.0)
        });
        in_direction
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
            .map_or(Some(current.id), |tile| Some(tile.id))
    }
}

/// A worker's load level, based on its running tasks and its waiting tasks per CPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoadLevel {
    /// The worker has crashed.
    Down,
    /// No task or container is running.
    Idle,
    /// Tasks are running, and fewer than one per CPU is waiting.
    Busy,
    /// At least one task per CPU is waiting.
    Warm,
    /// At least three tasks per CPU are waiting.
    Hot,
}

impl LoadLevel {
    /// All levels, from lowest to highest.
    pub const ALL: [Self; 5] = [Self::Down, Self::Idle, Self::Busy, Self::Warm, Self::Hot];

    /// Returns the load level of `worker`.
    pub fn from_worker(worker: &WorkerView) -> Self {
        // Resource 0 is the CPU.
        let waiting = worker.queue.length as f64 / worker.capacity[0].max(1.0);
        if matches!(worker.health, Health::Crashed | Health::Paused) {
            Self::Down
        } else if waiting >= 3.0 {
            Self::Hot
        } else if waiting >= 1.0 {
            Self::Warm
        } else if !worker.running.is_empty() || worker.used[0] > 0.0 {
            Self::Busy
        } else {
            Self::Idle
        }
    }
}

impl Tile {
    /// The share of a tile's size that its square fills. The rest is the gap to the next tile.
    pub const FILLED: f64 = 0.86;

    /// Returns the drawn square.
    pub fn square(&self) -> Area {
        let side = (Self::FILLED * self.size).max(self.size - 4.0);
        Area::new(self.x, self.y, side, side)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map_layout(counts: &[u16], width: f64, height: f64) -> MapLayout {
        let names = ["eu", "us", "ap"];
        let workers = counts
            .iter()
            .enumerate()
            .flat_map(|(region, count)| (0..*count).map(move |n| (region, n)));
        let workers = workers
            .enumerate()
            .map(|(id, (region, _))| (NodeId(id as u16), RegionId(region as u16), names[region]));
        MapLayout::new(workers, Area::new(0.0, 0.0, width, height))
    }

    #[test]
    fn every_tile_fits_and_none_covers_another() {
        for counts in [&[60][..], &[500], &[5_000], &[400, 30, 1_200]] {
            let layout = map_layout(counts, 300.0, 340.0);
            assert!(
                layout
                    .tiles
                    .iter()
                    .all(|tile| tile.x + tile.size <= 300.1 && tile.y + tile.size <= 340.1),
                "{counts:?}"
            );
            assert_eq!(layout.region_labels.len(), if counts.len() > 1 { counts.len() } else { 0 });
            for tile in layout.tiles.iter().step_by(37) {
                assert_eq!(
                    layout.worker_at(tile.x + tile.size / 2.0, tile.y + tile.size / 2.0),
                    Some(tile.id)
                );
            }
        }
    }

    #[test]
    fn neighbour_moves_to_adjacent_tiles() {
        let layout = map_layout(&[100], 100.0, 100.0);
        assert_eq!(layout.tiles[0].size, 10.0);
        assert_eq!(layout.neighbour(None, 1, 0), Some(NodeId(0)));
        let neighbour = |from, columns, rows| {
            layout.neighbour(Some(NodeId(from)), columns, rows).map(|id| id.0)
        };
        assert_eq!(
            [neighbour(0, 1, 0), neighbour(0, 0, 1), neighbour(11, -1, 0), neighbour(11, 0, -1)],
            [Some(1), Some(10), Some(10), Some(1)]
        );
        assert_eq!([neighbour(0, -1, 0), neighbour(99, 0, 1)], [Some(0), Some(99)]);
    }
}
