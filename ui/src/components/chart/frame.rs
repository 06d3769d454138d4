//! What every chart has around its drawing: a caption, a tooltip for pointer and keyboard, and a table view.

use std::rc::Rc;

use charts::{Canvas, Figure, Point};
pub use ui_state::components::chart::frame::Cursor;
use ui_state::components::chart::frame::step;
use web_sys::Element;
use yew::prelude::*;

use super::shapes::{draw, px};
use crate::components::{Icon, IconButton, use_rem, use_size};
use crate::i18n::use_texts;
use crate::platform;

/// The size of labels in rem: `--t-xs`.
const FONT_SIZE: f64 = 0.71875;

/// A chart's values as text. Each row belongs to one target of the figure, and its first cell names it.
#[derive(Debug, Clone, PartialEq)]
pub struct Table {
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

#[derive(Properties, PartialEq)]
pub struct FrameProps {
    pub title: AttrValue,
    /// In the caption, after the title.
    #[prop_or_default]
    pub legend: Html,
    /// In multiples of the label size.
    pub height: f64,
    pub layout: Callback<Canvas, Figure>,
    pub table: Rc<Table>,
    pub cursor: Cursor,
    /// There is no value to draw.
    pub empty: bool,
}

#[component]
pub fn Frame(props: &FrameProps) -> Html {
    let texts = use_texts();
    let (node, tip) = (use_node_ref(), use_node_ref());
    let font_size = use_rem() * FONT_SIZE;
    let canvas = Canvas::new(use_size(&node).0, props.height * font_size, font_size);
    let as_table = use_state_eq(|| false);
    let active = use_state_eq(|| None::<usize>);
    // moving the pointer redraws the cursor only
    let drawn = use_memo((canvas, props.layout.clone()), |(canvas, layout)| {
        let figure = layout.emit(*canvas);
        let shapes = if canvas.width > 0.0 { draw(&figure) } else { Html::default() };
        (figure, shapes)
    });
    let target = active.and_then(|index| drawn.0.targets.get(index).copied());
    let row = active.and_then(|index| props.table.rows.get(index));

    {
        let tip = tip.clone();
        use_effect_with((target, canvas), move |(target, canvas)| {
            if let (Some(target), Some(tip)) = (target, tip.cast::<Element>()) {
                place(&tip, target.mark.unwrap_or(target.area.centre()), *canvas);
            }
        });
    }
    let onpointermove = {
        let (node, drawn, active) = (node.clone(), drawn.clone(), active.setter());
        move |event: PointerEvent| {
            let Some(bounds) = node.cast::<Element>().map(|node| node.get_bounding_client_rect()) else { return };
            let (x, y) = (f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top());
            active.set(drawn.0.target_at(Point { x, y }));
        }
    };
    let onkeydown = {
        let (active, count, cursor) = (active.clone(), drawn.0.targets.len(), props.cursor);
        move |event: KeyboardEvent| {
            if event.key() == "Escape" && active.is_some() {
                event.prevent_default();
                active.set(None);
            } else if let Some(next) = step(&event.key(), *active, count, cursor) {
                event.prevent_default();
                active.set(Some(next));
            }
        }
    };
    let clear = {
        let active = active.setter();
        Callback::from(move |()| active.set(None))
    };
    let toggle = {
        let as_table = as_table.clone();
        move |_: MouseEvent| as_table.set(!*as_table)
    };
    let cursor = target.map(|target| {
        let (area, x) = (target.area, px(target.area.centre().x));
        match props.cursor {
            Cursor::Line => html! {
                <>
                    <line class="chart-cursor" x1={x.clone()} x2={x} y1={px(area.y)} y2={px(area.bottom())} />
                    if let Some(mark) = target.mark {
                        <circle class="ink-primary chart-mark" cx={px(mark.x)} cy={px(mark.y)} r="4.5" />
                    }
                </>
            },
            Cursor::Band | Cursor::Cell(_) => {
                let class = if props.cursor == Cursor::Band { "chart-band" } else { "chart-cursor" };
                html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx="3" /> }
            }
        }
    });
    html! {
        <figure class="chart">
            <figcaption class="chart-caption">
                <span class="chart-title">{ props.title.clone() }</span>
                <span class="chart-legend grow">{ props.legend.clone() }</span>
                if !props.empty {
                    <IconButton icon={Icon::Table} label={format!("{}: {}", texts.chart.show_table(), props.title)} pressed={*as_table} onclick={toggle} />
                }
            </figcaption>
            <div class="chart-body" ref={node}>
                if props.empty {
                    <p class="chart-empty">{ texts.chart.no_data() }</p>
                } else if *as_table {
                    { table(&props.title, &props.table) }
                } else {
                    <div
                        class="chart-plot"
                        tabindex="0"
                        role="application"
                        aria-roledescription={texts.chart.role()}
                        aria-label={format!("{}. {}", props.title, texts.chart.keyboard_hint())}
                        {onpointermove}
                        {onkeydown}
                        onpointerleave={clear.reform(|_: PointerEvent| ())}
                        onblur={clear.reform(|_: FocusEvent| ())}
                    >
                        <svg class="chart-drawing" width={px(canvas.width)} height={px(canvas.height)} aria-hidden="true">
                            <g>{ drawn.1.clone() }</g>
                            { cursor.unwrap_or_default() }
                        </svg>
                        <div class={classes!("chart-tip", row.is_some().then_some("shown"))} ref={tip} aria-live="polite" aria-atomic="true">
                            { row.map(|row| tooltip(&props.table.columns, row)).unwrap_or_default() }
                        </div>
                    </div>
                }
            </div>
        </figure>
    }
}

/// Puts the tooltip beside the value, on the side that has more room.
fn place(tip: &Element, at: Point, canvas: Canvas) {
    const GAP: f64 = 14.0;
    let (width, height) = (f64::from(tip.client_width()), f64::from(tip.client_height()));
    let left = if at.x > canvas.width / 2.0 { at.x - GAP - width } else { at.x + GAP };
    let left = left.min(canvas.width - width).max(0.0);
    let top = (at.y - height / 2.0).min(canvas.height - height).max(0.0);
    platform::set_property(tip, "transform", &format!("translate({left:.0}px, {top:.0}px)"));
}

fn tooltip(columns: &[String], row: &[String]) -> Html {
    let lines = columns.iter().zip(row).skip(1).map(|(name, value)| {
        html! { <div class="chart-tip-line"><span>{ name.clone() }{ " " }</span><b class="num">{ value.clone() }</b></div> }
    });
    html! { <><b><bdi>{ row.first().cloned().unwrap_or_default() }</bdi></b>{ for lines }</> }
}

fn table(title: &AttrValue, table: &Table) -> Html {
    let head = table.columns.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> });
    let rows = table.rows.iter().map(|row| {
        let cells = row.iter().skip(1).map(|cell| html! { <td>{ cell.clone() }</td> });
        html! { <tr><th scope="row"><bdi>{ row.first().cloned().unwrap_or_default() }</bdi></th>{ for cells }</tr> }
    });
    html! {
        <div class="chart-table" tabindex="0" role="group" aria-label={title.clone()}>
            <table class="data-table"><thead><tr>{ for head }</tr></thead><tbody>{ for rows }</tbody></table>
        </div>
    }
}
