//! Downloads of text, databases and figures rendered as PNG.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use js_sys::{Array, Uint8Array};
use switchyard_browser::download;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement,
};
use yew::Callback;

/// Maximum width or height of a bitmap in pixels, which is about the limit that browsers support.
const SIDE_MAX: u32 = 16_000;

// Defined in `static/scripts/image.js`.
#[wasm_bindgen]
extern "C" {
    /// Returns `svg` with the page's font as a `data:` URL. The page's Content Security Policy only
    /// allows images from its own origin and from such URLs.
    #[wasm_bindgen(js_name = switchyardImageUrl)]
    pub fn data_url(svg: &str) -> String;
}

/// Downloads `text` as a file called `name`. As on the command line, a CSV file that is not pure
/// ASCII gets the byte order mark that Excel needs.
///
/// # Errors
/// Returns an error with the browser's message if the download cannot be started.
pub fn text(text: &str, name: &str) -> Result<(), String> {
    if name.ends_with(".csv") && !text.is_ascii() {
        return save_blob(&JsValue::from_str(&format!("\u{feff}{text}")), name);
    }
    save_blob(&JsValue::from_str(text), name)
}

/// Downloads the Base64-encoded database as a file called `name`.
///
/// # Errors
/// Returns an error if `base64` is invalid or the browser cannot start the download.
pub fn database(base64: &str, name: &str) -> Result<(), String> {
    save_blob(
        &Uint8Array::from(&STANDARD.decode(base64).map_err(|error| error.to_string())?[..]),
        name,
    )
}

/// Downloads `content`, which is a string or a byte array. The `Blob` constructor accepts both.
fn save_blob(content: &JsValue, name: &str) -> Result<(), String> {
    let options = BlobPropertyBag::new();
    options.set_type(match name.rsplit('.').next() {
        Some("db") => "application/vnd.sqlite3",
        Some("svg") => "image/svg+xml",
        Some("html") => "text/html;charset=utf-8",
        _ => "text/plain;charset=utf-8",
    });
    let parts = Array::of1(content);
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options)
        .map_err(|error| format_error(&error))?;
    download(&blob, name).map_err(|error| format_error(&error))
}

/// Downloads `svg` as a PNG, enlarged by the factor `scale`.
pub fn png(svg: &str, scale: u32, name: String, on_error: Callback<String>) {
    let address = data_url(svg);
    spawn_local(async move {
        if let Err(error) = rasterise_and_download(&address, scale, name).await {
            on_error.emit(format_error(&error));
        }
    });
}

async fn rasterise_and_download(address: &str, scale: u32, name: String) -> Result<(), JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(address);
    JsFuture::from(image.decode()).await?;
    let document = super::document().ok_or(JsValue::NULL)?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
    canvas.set_width((image.natural_width() * scale).min(SIDE_MAX));
    canvas.set_height((image.natural_height() * scale).min(SIDE_MAX));
    let context = canvas
        .get_context("2d")?
        .ok_or(JsValue::NULL)?
        .unchecked_into::<CanvasRenderingContext2d>();
    let width = f64::from(canvas.width());
    let height = f64::from(canvas.height());
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let on_blob = Closure::once_into_js(move |blob: Option<Blob>| {
        // The browser passes no blob if the bitmap is too large, so there is nothing to save.
        if let Some(blob) = blob {
            let _ = download(&blob, &name);
        }
    });
    canvas.to_blob(on_blob.unchecked_ref())
}

fn format_error(error: &JsValue) -> String {
    error
        .dyn_ref::<js_sys::Error>()
        .map_or_else(|| format!("{error:?}"), |error| error.message().into())
}
