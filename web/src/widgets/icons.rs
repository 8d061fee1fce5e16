//! Button icons, as SVG paths in a 16 by 16 view box.

use yew::{Html, html};

/// Renders the icon called `name`, or nothing if there is no such icon.
pub fn icon(name: &str) -> Html {
    let data = match name {
        "embed" | "write" => {
            "M5.400 3.500 1 8l4.400 4.500 1.300-1.300L3.600 8l3.100-3.200zM10.600 3.500 9.300 4.800 12.400 8l-3.100 3.200 1.300 1.300L15 8z"
        }
        "export" => {
            "M2 2h12v9H2zM3.4 3.4v6.2l2.8-3.4 2.2 2.4 1.8-1.8 2.4 2.6V3.4zM2 12.4h12v1.4H2z"
        }
        "start" => "M3 3h2v10H3zM13 3v10L6 8z",
        "step-back" => "M10 3v10L3 8zM11.5 3h2v10h-2z",
        "play" => "M4 2.5v11L13.5 8z",
        "pause" => "M4 3h3v10H4zM9 3h3v10H9z",
        "step" => "M6 3v10l7-5zM2.5 3h2v10h-2z",
        "end" => "M11 3h2v10h-2zM3 3v10l7-5z",
        "slower" => "M3 7h10v2H3z",
        "faster" | "new" => "M7 3h2v4h4v2H9v4H7V9H3V7h4z",
        "close" => {
            "M4.4 3 8 6.6 11.6 3 13 4.4 9.4 8l3.6 3.6-1.4 1.4L8 9.4 4.4 13 3 11.6 6.6 8 3 4.4z"
        }
        "theme" => "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zm0 1.5v9a4.5 4.5 0 0 1 0-9z",
        "edit" | "make" => "M11.2 2.2l2.6 2.6-8 8L2.5 13.5l.7-3.3z",
        "widen" => {
            "M2 2h5v1.6H4.7L7.5 6.4 6.4 7.5 3.6 4.7V7H2zM14 14H9v-1.6h2.3L8.5 9.6l1.1-1.1 2.8 2.8V9H14z"
        }
        "pin" => "M2 3h5.2v10H2zM8.8 3H14v10H8.8zM10 4.2v7.6h2.8V4.2z",
        "protocols" => {
            "M8 1a2.6 2.6 0 1 0 .01 0zM3.4 9a2.6 2.6 0 1 0 .01 0zM12.6 9a2.6 2.6 0 1 0 .01 0z"
        }
        "cluster" => "M2 2h3v12H2zM6.5 2h3v8h-3zM11 2h3v5h-3z",
        "build" => {
            "M1 6h4v4H1zM11 1.500h4v4h-4zM11 10.500h4v4h-4zM5 7.300h2.300V2.800H11v1.400H8.700v7.600H11v1.400H7.300V8.700H5z"
        }
        "race" => "M2 3h9v2H2zM2 7h6v2H2zM2 11h12v2H2z",
        "menu" => "M1.5 2.3h13v1.4h-13zm0 5h13v1.4h-13zm0 5h13v1.4h-13z",
        "jobs" => {
            "M2 2.500h12v11H2zM3.400 3.900v2h2.800v-2zM7.600 3.900v2h5v-2zM3.400 7.200v2h2.800v-2zM7.600 7.200v2h5v-2zM3.400 10.500v1.600h2.800v-1.600zM7.600 10.500v1.600h5v-1.600z"
        }
        "present" => {
            "M1.500 2.500h13v9h-13zM3.100 4.100v5.800h9.800V4.100zM7.200 11.500h1.600v1.200h2.700v1.300h-7v-1.300h2.700z"
        }
        "up" => "M8 4.600l5 5-1.300 1.300L8 7.200l-3.700 3.700L3 9.600z",
        "down" => "M8 11.400l-5-5 1.300-1.300L8 8.800l3.700-3.700L13 6.400z",
        "open" => "M2 3.5h4.5l1.5 2h6V13H2zM3.5 7v4.5h9V7z",
        "saved" => "M3.500 2h9v12.200L8 11l-4.500 3.200zM5.200 3.700v7.200L8 8.900l2.800 2V3.700z",
        "download" => {
            "M7 2h2v5.500h2.600L8 11.500 4.400 7.500H7zM2.500 11h1.600v1.900h7.800V11h1.600v3.500h-11z"
        }
        "share" => {
            "M8 .6l3.5 3.5-1 1-1.8-1.8V10H7.3V3.3L5.5 5.1l-1-1zM1.5 7h3v1.4H2.9v5.2h10.2V8.4h-1.6V7h3v8h-13z"
        }
        "scenarios" => {
            "M1 1h6v6H1zm1.4 1.4v3.2h3.2V2.4zM9 1h6v6H9zm1.4 1.4v3.2h3.2V2.4zM1 9h6v6H1zm1.4 1.4v3.2h3.2v-3.2zM9 9h6v6H9zm1.4 1.4v3.2h3.2v-3.2z"
        }
        "undo" => "M6 3v3h3.5a4 4 0 0 1 0 8H5v-1.8h4.5a2.2 2.2 0 0 0 0-4.4H6v3L1.5 6.9z",
        "redo" => "M10 3v3H6.5a4 4 0 0 0 0 8H11v-1.8H6.5a2.2 2.2 0 0 1 0-4.4H10v3l4.5-3.9z",
        "branch" | "branch-list" => {
            "M4 1.5a2 2 0 0 1 .9 3.8v1.2c0 1 .6 1.6 1.6 1.6h2.7a2 2 0 1 1 0 1.8H6.5c-.6 0-1.1-.1-1.6-.4v1.2A2 2 0 1 1 3.1 10.700V5.300A2 2 0 0 1 4 1.5z"
        }
        "stop" | "stops" => {
            "M5 1.500h6L14.500 5v6L11 14.500H5L1.500 11V5zM5.700 3.200 3.200 5.700v4.600l2.500 2.500h4.600l2.500-2.500V5.700l-2.500-2.500zM6 6h4v4H6z"
        }
        _ => return html! {},
    };
    html! { <svg viewBox="0 0 16 16" aria-hidden="true"><path d={data} /></svg> }
}
