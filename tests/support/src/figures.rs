//! Inspects exported figures and slides.

use consensus_figures::drawing::{Form, Shape, Text};
use consensus_figures::figure::Document;
use consensus_views::geometry::{Point, Rect};

/// Returns the contents of the elements with this name.
pub fn texts(svg: &str, name: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(svg).unwrap();
    let elements = document.descendants().filter(|node| node.has_tag_name(name));
    elements.map(|node| node.text().unwrap_or_default().to_owned()).collect()
}

/// Returns all visible text, joined by spaces.
pub fn svg_text(svg: &str) -> String {
    texts(svg, "text").join(" ")
}

/// Asserts that `svg` has nothing that a converter could ignore or a browser could run.
pub fn assert_plain(svg: &str) {
    let document = roxmltree::Document::parse(svg).unwrap();
    for element in document.descendants().filter(|node| node.is_element()) {
        let name = element.tag_name().name();
        assert!(["svg", "title", "desc", "g", "rect", "circle", "path", "text"].contains(&name), "{name}");
        for attribute in element.attributes() {
            assert!(
                !["style", "class", "id", "href"].contains(&attribute.name()) && !attribute.name().starts_with("on")
            );
            assert!(["var(", "NaN", "inf"].iter().all(|word| !attribute.value().contains(word)), "{attribute:?}");
        }
    }
    assert!(["title", "desc"].iter().all(|name| matches!(&texts(svg, name)[..], [text] if !text.is_empty())));
}

/// The indices of a slide's parts among the shapes of its drawing.
pub const HEAD: usize = 1;
pub const DRAWING: usize = 2;
pub const KEY: usize = 3;
pub const CAPTION: usize = 5;

/// Returns the texts and the boxes among `shapes`, with their locations on the slide.
pub fn placed(shapes: &[Shape]) -> (Vec<Text>, Vec<Rect>) {
    let (mut texts, mut boxes) = (Vec::new(), Vec::new());
    for shape in shapes {
        match &shape.form {
            Form::Text(text) => texts.push(text.clone()),
            Form::Box(area, radius) if *radius == 5.0 => boxes.push(*area),
            Form::Group(Point { x, y }, shapes) => {
                let moved = |area: Rect| Rect::new(area.x + x, area.y + y, area.width, area.height);
                let (inner_texts, inner_boxes) = placed(shapes);
                texts.extend(inner_texts.into_iter().map(|text| Text { area: moved(text.area), ..text }));
                boxes.extend(inner_boxes.into_iter().map(moved));
            }
            _ => {}
        }
    }
    (texts, boxes)
}

pub fn part(slide: &Document, index: usize) -> (Vec<Text>, Vec<Rect>) {
    placed(&slide.drawing.shapes[index..=index])
}

/// Asserts that a slide is 16:9 and contains all its texts, and that `advice` has a warning exactly if a font is
/// smaller than 1/40 of the slide's height.
pub fn assert_fits(slide: &Document, advice: &[String], name: &str) {
    let (page, (texts, _)) =
        (Rect::new(0.0, 0.0, slide.width.into(), slide.height.into()), placed(&slide.drawing.shapes));
    assert_eq!(9 * slide.width, 16 * slide.height, "{name}");
    assert_eq!(texts.iter().find(|text| !page.contains(text.area)), None, "{name}");
    let smallest = texts.iter().map(|text| text.size).fold(f64::MAX, f64::min);
    let warns = advice.iter().any(|sentence| sentence.starts_with("The smallest type"));
    assert_eq!(smallest * 40.0 < page.height, warns, "{name}: {smallest} of {}", page.height);
    // Each part ends above the next one.
    let parts: Vec<Vec<Text>> =
        (HEAD..slide.drawing.shapes.len().min(CAPTION + 1)).map(|at| part(slide, at).0).collect();
    let mut bottom = 0.0;
    for texts in parts {
        assert_eq!(texts.iter().find(|text| text.area.y < bottom - 1.0), None, "{name}");
        bottom = texts.iter().map(|text| text.area.bottom()).fold(bottom, f64::max);
    }
}
