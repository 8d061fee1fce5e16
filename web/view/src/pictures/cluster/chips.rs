//! The chips (small boxes) that stand for tasks and containers, and the slots that hold them.

use crate::drawing::{FOLLOWED, TASK_FLOW, draw_class_symbol, draw_label, fit_label, text_width};
use crate::layout::card::{TaskChip, container_css_class};
use crate::pictures::canvas::clickable;
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use crate::wording::container::status_text;
use switchyard_api::ids::{ClassId, TaskId};
use switchyard_api::view::{ContainerView, QueueView, TaskView};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

const RADIUS: f64 = 5.0;
const GAP: f64 = 3.0;
/// The size of a slot that is too small for a name.
const SMALL: f64 = 12.0;
/// The maximum number of slots in one place.
pub(super) const SLOTS_MAX: usize = 36;

/// A task or a container.
pub(super) struct Chip {
    action: ClickAction,
    test_id: &'static str,
    name: String,
    /// The state, for the accessible name.
    pub state: Option<Text>,
    pub colour: Colour,
    /// The task class whose symbol is drawn where the name does not fit.
    symbol: u16,
    appearance: Appearance,
}

#[derive(Clone, Copy, PartialEq)]
enum Appearance {
    Plain,
    /// The followed task, or a container that is ready.
    Solid,
    /// A task that is blocked or stranded, or a container that is coming or going.
    Dashed,
    /// A task that has waited long, or a container that fails.
    Alarming,
    /// A task that is only in the log.
    Dimmed,
    /// A task whose client has given up.
    Abandoned,
}

/// Returns the colour of the tasks of `class`.
pub(super) fn class_colour(canvas: &Canvas, class: ClassId) -> Colour {
    if canvas.frame.view.classes.len() > 1 { Colour::for_class(class.0) } else { TASK_FLOW }
}

impl Chip {
    pub fn task(
        canvas: &Canvas,
        id: TaskId,
        class: ClassId,
        name: String,
        test_id: &'static str,
    ) -> Self {
        let clients = canvas.frame.view.metrics.clients();
        let (colour, appearance) =
            if clients.is_some_and(|it| it.abandoned.binary_search(&id).is_ok()) {
                (Colour::StrongLine, Appearance::Abandoned)
            } else if canvas.frame.followed_task == Some(id) {
                (FOLLOWED, Appearance::Solid)
            } else {
                (class_colour(canvas, class), Appearance::Plain)
            };
        let state = (appearance == Appearance::Abandoned).then_some(Text::Abandoned);
        Self {
            action: ClickAction::Task(id),
            test_id,
            name,
            state,
            colour,
            symbol: class.0,
            appearance,
        }
    }

    pub fn from_view(canvas: &Canvas, task: &TaskView, test_id: &'static str) -> Self {
        Self::task(canvas, task.id, task.class, task.name.clone(), test_id)
    }

    /// Returns the chip of a task that waits for its silent worker.
    pub fn stranded(canvas: &Canvas, task: &TaskView) -> Self {
        let mut chip = Self::from_view(canvas, task, "stranded");
        chip.state = Some(Text::TaskStranded);
        if chip.appearance == Appearance::Plain {
            chip.colour = Colour::Bad;
            chip.appearance = Appearance::Dashed;
        }
        chip
    }

    /// Returns the chip of a committed task that waits for a leader to queue it again.
    pub fn awaiting_leader(canvas: &Canvas, task: &TaskView) -> Self {
        let mut chip = Self::from_view(canvas, task, "awaits-leader");
        chip.state = Some(Text::TaskAwaitsLeader);
        if chip.appearance == Appearance::Plain {
            chip.appearance = Appearance::Dimmed;
        }
        chip
    }

    /// Returns chips for the first tasks that wait in `queue`, and then for those that do I/O.
    pub fn queue(canvas: &Canvas, queue: &QueueView) -> Vec<Self> {
        let mut chips = Vec::new();
        for task in queue.tasks.iter().take(SLOTS_MAX) {
            let mut chip = Self::from_view(canvas, task, "slot");
            let wait_level = TaskChip::new(task, canvas.frame.view.now).wait_level;
            if chip.appearance == Appearance::Plain && wait_level == TaskChip::WAITS_LONG {
                chip.appearance = Appearance::Alarming;
                chip.state = Some(Text::WaitsLong);
            }
            chips.push(chip);
        }
        for blocked in queue.blocked.iter().take(SLOTS_MAX - chips.len()) {
            let chip = Self::from_view(canvas, &blocked.task, "io");
            chips.push(Self { appearance: Appearance::Dashed, state: Some(Text::DoingIo), ..chip });
        }
        chips
    }

    pub fn container(container: &ContainerView) -> Self {
        Self {
            action: ClickAction::Container(container.id),
            test_id: "crate",
            name: container.name.clone(),
            state: Some(status_text(container.status)),
            colour: Colour::for_class(container.service.0),
            symbol: 0,
            appearance: match container_css_class(container.status) {
                "ready" => Appearance::Solid,
                "started" | "completed" => Appearance::Plain,
                "failing" => Appearance::Alarming,
                _ => Appearance::Dashed,
            },
        }
    }

    /// Returns an empty group that selects the task or the container.
    pub fn group(&self, canvas: &Canvas) -> Element {
        let with_state = |state| format!("{}, {}", self.name, canvas.translate(state));
        let label = self.state.map_or_else(|| self.name.clone(), with_state);
        clickable(self.action, &label)
            .with("data-testid", self.test_id)
            .with("pointer-events", "all")
    }

    fn draw(&self, svg: &mut SvgBuilder, area: Area) {
        let is_symbol = area.width <= SMALL
            || fit_label(name_style(Colour::Text), area.width - 2.0, &self.name).is_none();
        let solid = Style::fill(self.colour);
        let tinted = solid.fill_opacity(if is_symbol { 0.5 } else { 0.14 });
        let style = match self.appearance {
            Appearance::Solid => solid.with_outline(self.colour, 1.0),
            Appearance::Plain => tinted.with_outline(self.colour, 1.0),
            Appearance::Dashed => {
                solid.fill_opacity(0.05).with_outline(self.colour, 1.0).dash("3 2")
            }
            Appearance::Alarming => tinted.with_outline(Colour::Bad, 2.0),
            Appearance::Dimmed => solid.fill_opacity(0.07).with_outline(Colour::StrongLine, 1.0),
            Appearance::Abandoned => solid.fill_opacity(0.1).with_outline(self.colour, 1.0),
        };

        if is_symbol {
            draw_class_symbol(svg, self.symbol, area.middle().into(), SMALL - 1.0, style);
        } else {
            svg.rect(area.inset(0.5, 0.5), RADIUS, style);
            let ink = match self.appearance {
                Appearance::Solid => Colour::TextOnFill,
                Appearance::Dimmed => Colour::MutedText,
                _ => Colour::Text,
            };
            let (x, y) = area.middle();
            draw_label(svg, (x, y + 4.2), name_style(ink).centred(), area.width - 2.0, &self.name);
        }

        if self.appearance == Appearance::Abandoned {
            let inner = area.inset(2.0, 2.0);
            svg.line(
                [inner.x, inner.bottom(), inner.right(), inner.y],
                Style::line(self.colour, 1.0),
            );
        }
    }
}

fn name_style(colour: Colour) -> TextStyle {
    TextStyle::new(12.0, colour).bold()
}

/// A grid of slots, filled row by row.
#[derive(Clone, Copy)]
pub(super) struct Slots {
    first: Area,
    columns: usize,
    pub count: usize,
    /// The number of leading slots that are outlined while they are empty.
    pub outlined: usize,
}

impl Slots {
    /// Fills `area` with slots that are wide enough for the names of `chips`.
    pub fn named(canvas: &Canvas, area: Area, chips: &[Chip]) -> Self {
        // Slots suit the longest numbered name so far, so that they do not change with their chips.
        let digits = canvas.frame.view.tally.arrived.max(100).ilog10() + 1;
        let numbered_width = 8.0 * f64::from(digits + 1);
        let style = TextStyle { size: 11.0, ..name_style(Colour::Text) };
        let longest = chips.iter().map(|chip| text_width(style, &chip.name)).fold(0.0, f64::max);
        let width = if longest + 2.0 > numbered_width { longest + 14.0 } else { numbered_width };
        let columns = ((area.width + GAP) / (width + GAP)).floor().max(1.0);
        Self::new(area, (area.width + GAP) / columns - GAP, area.height.min(22.0))
    }

    /// Fills `area` with slots that are too small for names.
    pub fn small(area: Area) -> Self {
        Self::new(area, SMALL, SMALL)
    }

    /// Fills `area` with slots for names if all `chips` fit into those, and else with small ones.
    /// Empty slots are not outlined.
    pub fn fitting(canvas: &Canvas, area: Area, chips: &[Chip]) -> Self {
        let named = Self::named(canvas, area, chips);
        let has_room = area.height >= 16.0 && area.width >= 80.0 && chips.len() <= named.count;
        Self { outlined: 0, ..if has_room { named } else { Self::small(area) } }
    }

    /// Fills `area` with slots of this `width` and `height`.
    pub fn new(area: Area, width: f64, height: f64) -> Self {
        // The addend keeps a slot that fits exactly from being lost to rounding.
        let fit = |length: f64, size: f64| (((length + GAP + 0.01) / (size + GAP)) as usize).max(1);
        let columns = fit(area.width, width).min(SLOTS_MAX);
        let count = columns * fit(area.height, height).min(SLOTS_MAX / columns);
        Self { first: Area { width, height, ..area }, columns, count, outlined: count }
    }

    pub fn area(self, position: usize) -> Area {
        let x = self.first.x + (position % self.columns) as f64 * (self.first.width + GAP);
        let y = self.first.y + (position / self.columns) as f64 * (self.first.height + GAP);
        Area { x, y, ..self.first }
    }

    /// Draws `chips`, which are the first of `total`, and the number of those that do not fit.
    /// Returns the number of chips that were drawn.
    pub fn draw(
        self,
        svg: &mut SvgBuilder,
        canvas: &Canvas,
        chips: &[Chip],
        total: usize,
    ) -> usize {
        let style = TextStyle { size: 11.0, ..name_style(Colour::Text) };
        let more = |count: usize| canvas.translate_with(Text::MoreTasks, &[&count.to_string()]);
        let mut shown = chips.len();
        if total > self.count {
            let pitch = self.first.width + GAP;
            let needed =
                (((text_width(style, &more(total)) + 1.0) / pitch) as usize + 1).min(self.columns);
            shown = shown.min(self.count - needed);
            let slot = self.area(shown);
            let indent =
                (needed as f64 * pitch - GAP - text_width(style, &more(total))).max(0.0) / 2.0;
            svg.text(slot.x + indent, slot.middle().1 + 4.0, style, &more(total - shown));
        }
        for position in total..self.outlined.min(self.count) {
            let radius = RADIUS.min(self.first.width / 4.0);
            svg.rect(self.area(position).inset(0.5, 0.5), radius, Style::line(Colour::Line, 1.0));
        }
        for (position, chip) in chips[..shown].iter().enumerate() {
            svg.with_parent(chip.group(canvas), |svg| chip.draw(svg, self.area(position)));
        }
        shown
    }
}
