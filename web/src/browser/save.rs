//! Downloads: text as it is, and figures as bitmaps.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use js_sys::{Array, Uint8Array};
use switchyard_browser::download;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};
use yew::Callback;

/// The longest side of a picture of dots: what browsers can do.
const SIDE_MAX: u32 = 16_000;

/// A figure as the address of a picture. The page's policy lets pictures come from itself and from such addresses only.
pub fn data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Saves a text under a name.
///
/// # Errors
/// Why not, in the browser's words.
pub fn text(text: &str, name: &str) -> Result<(), String> {
    save_blob(&JsValue::from_str(text), name)
}

/// Saves a database, which is given in Base64, under a name.
///
/// # Errors
/// Why not, in the browser's words.
pub fn database(base64: &str, name: &str) -> Result<(), String> {
    save_blob(&Uint8Array::from(&STANDARD.decode(base64).map_err(|error| error.to_string())?[..]), name)
}

/// Saves a text or an array of bytes: one constructor of the browser takes both.
fn save_blob(content: &JsValue, name: &str) -> Result<(), String> {
    let kind = BlobPropertyBag::new();
    kind.set_type(match name.rsplit('.').next() {
        Some("db") => "application/vnd.sqlite3",
        Some("svg") => "image/svg+xml",
        Some("html") => "text/html;charset=utf-8",
        _ => "text/plain;charset=utf-8",
    });
    let parts = Array::of1(content);
    let blob = Blob::new_with_str_sequence_and_options(&parts, &kind).map_err(|error| format_error(&error))?;
    download(&blob, name).map_err(|error| format_error(&error))
}

/// Saves a figure as a PNG, so many times as large.
pub fn png(svg: &str, scale: u32, name: String, failed: Callback<String>) {
    let address = data_url(svg);
    spawn_local(async move {
        if let Err(error) = paint(&address, scale, name).await {
            failed.emit(format_error(&error));
        }
    });
}

async fn paint(address: &str, scale: u32, name: String) -> Result<(), JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(address);
    JsFuture::from(image.decode()).await?;
    let document = super::document().ok_or(JsValue::NULL)?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
    canvas.set_width((image.natural_width() * scale).min(SIDE_MAX));
    canvas.set_height((image.natural_height() * scale).min(SIDE_MAX));
    let pen = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into::<CanvasRenderingContext2d>();
    let width = f64::from(canvas.width());
    let height = f64::from(canvas.height());
    pen.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let give = Closure::once_into_js(move |blob: Option<Blob>| {
        // Without room for so many dots there is no picture, and nothing to save.
        if let Some(blob) = blob {
            let _ = download(&blob, &name);
        }
    });
    canvas.to_blob(give.unchecked_ref())
}

fn format_error(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map_or_else(|| format!("{error:?}"), |error| error.message().into())
}
