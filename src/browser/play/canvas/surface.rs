//! A 2D canvas whose bitmap tracks the element's size and the device's pixel ratio, with helpers for building paths.

use consensus_figures::drawing::{Path, PathCommand};
use consensus_views::geometry::Point;
use gloo::utils::window;
use std::f64::consts::TAU;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

const MAX_PIXEL_RATIO: f64 = 3.0;

/// A canvas with its drawing context. Coordinates are CSS pixels.
pub(crate) struct Surface {
    canvas: HtmlCanvasElement,
    pub ctx: CanvasRenderingContext2d,
    pub width: f64,
    pub height: f64,
}

impl Surface {
    /// Returns the surface of a canvas; `None` if the browser provides no context.
    pub(crate) fn new(canvas: HtmlCanvasElement) -> Option<Surface> {
        let ctx = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        Some(Surface { canvas, ctx, width: 0.0, height: 0.0 })
    }

    /// Resizes the bitmap to match the element, and clears it. Returns `false` if the element has no area.
    pub(crate) fn clear(&mut self) -> bool {
        let (width, height) = (f64::from(self.canvas.client_width()), f64::from(self.canvas.client_height()));
        if width < 1.0 || height < 1.0 {
            return false;
        }
        let ratio = window().device_pixel_ratio().clamp(1.0, MAX_PIXEL_RATIO);
        let bitmap_width = (width * ratio).round() as u32;
        let bitmap_height = (height * ratio).round() as u32;
        if self.canvas.width() != bitmap_width || self.canvas.height() != bitmap_height {
            self.canvas.set_width(bitmap_width);
            self.canvas.set_height(bitmap_height);
        }
        (self.width, self.height) = (width, height);
        let _ = self.ctx.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
        self.ctx.clear_rect(0.0, 0.0, width, height);
        true
    }

    /// Begins a path with a circle.
    pub(crate) fn circle(&self, x: f64, y: f64, radius: f64) {
        self.ctx.begin_path();
        let _ = self.ctx.arc(x, y, radius, 0.0, TAU);
    }

    /// Begins a path with a rounded rectangle.
    pub(crate) fn rounded_rect(&self, x: f64, y: f64, width: f64, height: f64, radius: f64) {
        self.ctx.begin_path();
        if self.ctx.round_rect_with_f64(x, y, width, height, radius).is_err() {
            self.ctx.rect(x, y, width, height);
        }
    }

    /// Adds a straight line to the current path.
    pub(crate) fn line(&self, from: Point, to: Point) {
        self.ctx.move_to(from.x, from.y);
        self.ctx.line_to(to.x, to.y);
    }

    /// Adds an outline to the current path.
    pub(crate) fn trace(&self, path: &Path) {
        for command in path.commands() {
            match command {
                PathCommand::MoveTo(to) => self.ctx.move_to(to.x, to.y),
                PathCommand::LineTo(to) => self.ctx.line_to(to.x, to.y),
                PathCommand::Close => self.ctx.close_path(),
            }
        }
    }

    /// Sets the dash pattern. An empty slice gives solid lines.
    pub(crate) fn dash(&self, lengths: &[f64]) {
        let list = js_sys::Array::new();
        for length in lengths {
            list.push(&(*length).into());
        }
        let _ = self.ctx.set_line_dash(&list);
    }
}
