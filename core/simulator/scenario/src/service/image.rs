//! Container images: a name, or a name and a size.

use serde::de::{self, Deserialize, Deserializer, Visitor};
use serde::ser::{Serialize, Serializer};
use std::fmt;
use switchyard_text::phrase;

/// Container image.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Image {
    /// Image name, with its tag.
    pub name: String,
    /// Download size, in the data unit of `network.bandwidth`.
    pub size: f64,
}

/// The fields of [`Image`] when it is a map.
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct ImageFields {
    name: String,
    #[serde(default)]
    size: f64,
}

impl Serialize for Image {
    /// Serialises the image as a bare name if its size is 0, and as a map otherwise.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.size == 0.0 {
            return serializer.serialize_str(&self.name);
        }
        ImageFields { name: self.name.clone(), size: self.size }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Image {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct ImageVisitor;
        impl<'de> Visitor<'de> for ImageVisitor {
            type Value = Image;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(
                    phrase!(
                        "the name of an image, or its name and size",
                        "镜像名，或者镜像名及其大小"
                    )
                    .localised(),
                )
            }
            fn visit_str<E: de::Error>(self, name: &str) -> Result<Image, E> {
                Ok(Image { name: name.to_owned(), size: 0.0 })
            }
            fn visit_map<A: de::MapAccess<'de>>(self, map: A) -> Result<Image, A::Error> {
                let fields = ImageFields::deserialize(de::value::MapAccessDeserializer::new(map))?;
                Ok(Image { name: fields.name, size: fields.size })
            }
        }
        deserializer.deserialize_any(ImageVisitor)
    }
}
