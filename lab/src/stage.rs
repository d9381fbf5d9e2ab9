//! Draws a cluster, a browser or a room as SVG. What is drawn depends only on what there is to see and on the time, so
//! the same moment always gives the same picture. Colours and fonts are the style sheet's.

use std::collections::BTreeMap;
use std::f64::consts::TAU;

use conflux_sim::lab::Seen;
use conflux_sim::watch::{Kind, MessageView, NodeView, PlaceView, View};
use wasm_bindgen::JsValue;
use web_sys::{Document, Element};

type Result<T = ()> = std::result::Result<T, JsValue>;

const SVG: &str = "http://www.w3.org/2000/svg";
/// The middle of the picture, and how far from it the places on the circle are.
const CENTRE: (f64, f64) = (320.0, 292.0);
const RADIUS: f64 = 218.0;
const TABS_RADIUS: f64 = 202.0;
/// The radius of a node's timer.
const NODE: f64 = 47.0;
/// How far from the middle of a tab its messages begin and end.
const TAB: f64 = 70.0;
/// The outline of the browser's storage: a drum.
const DRUM: &str = "M-92 -32v64a92 17 0 0 0 184 0v-64a92 17 0 0 0 -184 0a92 17 0 0 0 184 0";
/// How many colours there are for terms.
const COLOURS: u64 = 6;

/// The picture.
pub(crate) struct Stage {
    document: Document,
    links: Element,
    places: Element,
    messages: Element,
    nodes: Element,
    /// The tabs of a browser, and its storage.
    drawn_places: Vec<DrawnPlace>,
    drawn_nodes: Vec<DrawnNode>,
    drawn_messages: BTreeMap<u64, Element>,
    /// By pair of places: the link between them.
    drawn_links: Vec<(usize, usize, Element)>,
}

struct DrawnPlace {
    group: Element,
    texts: [Element; 2],
}

struct DrawnNode {
    group: Element,
    ring: Element,
    texts: [Element; 4],
}

/// The class of a term's colour.
fn colour(term: u64) -> String {
    match term {
        0 => "t0".into(),
        _ => format!("t{}", (term - 1) % COLOURS + 1),
    }
}

/// Sets an attribute if it changes: writing the same value again would cost a new layout.
fn set(element: &Element, name: &str, value: &str) -> Result {
    match element.get_attribute(name).as_deref() == Some(value) {
        true => Ok(()),
        false => element.set_attribute(name, value),
    }
}

fn set_text(element: &Element, text: &str) {
    if element.text_content().as_deref() != Some(text) {
        element.set_text_content(Some(text));
    }
}

/// Where a place is.
fn spot(view: &View, place: usize) -> (f64, f64) {
    if place >= view.ring {
        // In the middle, side by side.
        let (nth, of) = ((place - view.ring) as f64, (view.places.len() - view.ring) as f64);
        return (CENTRE.0 + (nth - (of - 1.0) / 2.0) * 130.0, CENTRE.1);
    }
    let radius = if view.kind == Kind::Browser { TABS_RADIUS } else { RADIUS };
    let angle = TAU * (place as f64 / view.ring as f64 - 0.25);
    (CENTRE.0 + radius * angle.cos(), CENTRE.1 + radius * angle.sin())
}

/// How large the tabs of a browser are: many tabs are smaller.
fn tab_scale(view: &View) -> f64 {
    if view.ring > 5 { 0.78 } else { 1.0 }
}

/// Where a node is, and how large. The nodes of one tab are side by side.
fn node_at(view: &View, node: usize, place: usize) -> (f64, f64, f64) {
    let (x, y) = spot(view, place);
    if view.kind != Kind::Browser {
        return (x, y, 1.0);
    }
    let here = |node: &NodeView| node.place == Some(place);
    let before = view.nodes[..node].iter().filter(|node| here(node)).count();
    let all = view.nodes.iter().filter(|node| here(node)).count();
    let scale = tab_scale(view) * [0.74, 0.62, 0.46, 0.36][all.clamp(1, 4) - 1];
    let step = 2.0 * (NODE + 9.0) * scale;
    (x + (before as f64 - (all as f64 - 1.0) / 2.0) * step, y - 6.0 * tab_scale(view), scale)
}

impl Stage {
    /// Draws into this `<svg>`, which is empty.
    pub(crate) fn new(svg: &Element) -> Result<Self> {
        let document = svg.owner_document().ok_or("the picture is in no page")?;
        svg.set_text_content(None);
        let group = |class: &str| -> Result<Element> {
            let group = document.create_element_ns(Some(SVG), "g")?;
            group.set_attribute("class", class)?;
            svg.append_child(&group)?;
            Ok(group)
        };
        Ok(Self {
            links: group("links")?,
            places: group("places")?,
            nodes: group("nodes")?,
            messages: group("messages")?,
            drawn_places: Vec::new(),
            drawn_nodes: Vec::new(),
            drawn_messages: BTreeMap::new(),
            drawn_links: Vec::new(),
            document,
        })
    }

    fn add(&self, parent: &Element, name: &str, attributes: &[(&str, &str)]) -> Result<Element> {
        let element = self.document.create_element_ns(Some(SVG), name)?;
        for (name, value) in attributes {
            element.set_attribute(name, value)?;
        }
        parent.append_child(&element)?;
        Ok(element)
    }

    /// Draws everything anew that has changed.
    pub(crate) fn draw(&mut self, seen: &Seen, now: f64) -> Result {
        if seen.view.kind == Kind::Browser {
            self.draw_tabs(seen)?;
        }
        while self.drawn_nodes.len() < seen.view.nodes.len() {
            let node = self.add_node(seen.view.kind)?;
            self.drawn_nodes.push(node);
        }
        // When one goes back, there may be fewer nodes than before.
        for drawn in self.drawn_nodes.drain(seen.view.nodes.len()..) {
            drawn.group.remove();
        }
        for (node, view) in seen.view.nodes.iter().enumerate() {
            self.draw_node(node, view, seen)?;
        }
        self.draw_links(seen)?;
        let flying: BTreeMap<u64, &MessageView> =
            seen.view.messages.iter().map(|message| (message.id, message)).collect();
        self.drawn_messages.retain(|id, element| {
            let stays = flying.contains_key(id);
            if !stays {
                element.remove();
            }
            stays
        });
        for (id, message) in flying {
            if !self.drawn_messages.contains_key(&id) {
                let element = self.add_message(message)?;
                // In the order of their numbers, also when one goes back: they may cover each other.
                if let Some((_, next)) = self.drawn_messages.range(id..).next() {
                    self.messages.insert_before(&element, Some(next))?;
                }
                self.drawn_messages.insert(id, element);
            }
        }
        self.animate(seen, now)
    }

    /// Moves what moves. `now` is in µs since the run began.
    pub(crate) fn animate(&self, seen: &Seen, now: f64) -> Result {
        let view = &seen.view;
        let edge = if view.kind == Kind::Browser { TAB * tab_scale(view) } else { NODE };
        for message in &view.messages {
            let Some(element) = self.drawn_messages.get(&message.id) else { continue };
            let (sent, arrives) = (message.sent as f64, message.arrives as f64);
            let part = ((now - sent) / (arrives - sent).max(1.0)).clamp(0.0, 1.0);
            let (from, to) = (spot(view, message.from), spot(view, message.to));
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            let length = dx.hypot(dy).max(1.0);
            // From edge to edge, and beside the line, so that two directions do not meet.
            let along = edge + part * (length - 2.0 * edge);
            let (ux, uy) = (dx / length, dy / length);
            let (x, y) = (from.0 + ux * along - uy * 10.0, from.1 + uy * along + ux * 10.0);
            element.set_attribute("transform", &format!("translate({x:.1} {y:.1})"))?;
        }
        for (node, drawn) in self.drawn_nodes.iter().enumerate() {
            let left = view.nodes.get(node).and_then(|view| {
                let (until, since) = (view.deadline? as f64, seen.since[node] as f64);
                Some(((until - now) / (until - since).max(1.0)).clamp(0.0, 1.0))
            });
            let dashes = format!("{:.2} 100", left.unwrap_or(0.0) * 100.0);
            set(&drawn.ring, "stroke-dasharray", &dashes)?;
        }
        Ok(())
    }

    /// Draws the tabs of a browser, and its storage.
    fn draw_tabs(&mut self, seen: &Seen) -> Result {
        let view = &seen.view;
        for (place, it) in view.places.iter().enumerate() {
            let is_storage = place == view.ring;
            if place == self.drawn_places.len() {
                let drawn = self.add_place(view, place)?;
                self.drawn_places.push(drawn);
            }
            let DrawnPlace { group, texts: [title, said] } = &self.drawn_places[place];
            let here = |node: &&NodeView| node.place == Some(place);
            let stored = |node: &&NodeView| is_storage && node.place.is_some();
            let nodes = view.nodes.iter().filter(|node| here(node) || stored(node));
            let nodes = nodes.map(|node| node.name.as_str()).collect::<Vec<_>>().join(", ");
            let state = match it {
                _ if is_storage => "storage",
                PlaceView { up: false, .. } => "closed",
                PlaceView { frozen: true, .. } => "frozen",
                PlaceView { visible: false, .. } => "hidden",
                _ => "open",
            };
            set(group, "class", &format!("place {state}"))?;
            set_text(title, if is_storage { "the browser\u{2019}s storage" } else { &it.name });
            set_text(
                said,
                match state {
                    "storage" if nodes.is_empty() => "is empty",
                    "storage" => &nodes,
                    "open" => &seen.said[place],
                    state => state,
                },
            );
            let has = match (is_storage, nodes.is_empty()) {
                (_, true) => "without nodes".into(),
                (true, _) => format!("has the logs of {nodes}"),
                (false, _) => format!("runs {nodes}"),
            };
            let name = if is_storage { "the browser" } else { &it.name };
            set(group, "aria-label", &format!("{name}, {state}, {has}"))?;
        }
        Ok(())
    }

    fn add_place(&self, view: &View, place: usize) -> Result<DrawnPlace> {
        let ((x, y), is_storage) = (spot(view, place), place == view.ring);
        let at = format!("translate({x:.1} {y:.1}) scale({})", tab_scale(view));
        let group = self.add_button(&self.places, &[("transform", &at)])?;
        group.set_attribute("data-node", &place.to_string())?;
        if is_storage {
            self.add(&group, "path", &[("class", "body"), ("d", DRUM)])?;
        } else {
            let handle =
                [("x", "-72"), ("y", "-76"), ("width", "74"), ("height", "40"), ("rx", "9")];
            self.add(&group, "rect", &handle)?.set_attribute("class", "body")?;
            let page =
                [("x", "-72"), ("y", "-52"), ("width", "144"), ("height", "112"), ("rx", "12")];
            self.add(&group, "rect", &page)?.set_attribute("class", "body")?;
        }
        let text = |class: &str, x: &str, y: &str| {
            self.add(&group, "text", &[("class", class), ("x", x), ("y", y)])
        };
        let texts = match is_storage {
            true => [text("title", "0", "68")?, text("said", "0", "86")?],
            false => [text("title", "-35", "-58")?, text("said", "0", "79")?],
        };
        Ok(DrawnPlace { group, texts })
    }

    /// A group that one can click, also with the keyboard.
    fn add_button(&self, parent: &Element, attributes: &[(&str, &str)]) -> Result<Element> {
        let group = self.add(parent, "g", attributes)?;
        group.set_attribute("tabindex", "0")?;
        group.set_attribute("role", "button")?;
        Ok(group)
    }

    fn add_node(&self, kind: Kind) -> Result<DrawnNode> {
        // In a browser one clicks the tab, and the nodes are a part of its picture.
        let group = match kind {
            Kind::Browser => self.add(&self.nodes, "g", &[("aria-hidden", "true")])?,
            _ => self.add_button(&self.nodes, &[])?,
        };
        let circle = |class: &str, r: f64| {
            self.add(&group, "circle", &[("class", class), ("r", &r.to_string())])
        };
        circle("mark", NODE + 9.0)?;
        circle("body", NODE - 6.0)?;
        circle("track", NODE)?;
        let ring = circle("ring", NODE)?;
        ring.set_attribute("pathLength", "100")?;
        ring.set_attribute("transform", "rotate(-90)")?;
        let text = |class: &str, y: &str| self.add(&group, "text", &[("class", class), ("y", y)]);
        let texts =
            [text("name", "-2")?, text("term", "17")?, text("role", "70")?, text("said", "-60")?];
        Ok(DrawnNode { group, ring, texts })
    }

    fn draw_node(&self, node: usize, view: &NodeView, seen: &Seen) -> Result {
        let DrawnNode { group, texts: [name, term, role, said], .. } = &self.drawn_nodes[node];
        let Some(place) = view.place else { return set(group, "class", "node gone") };
        let (x, y, scale) = node_at(&seen.view, node, place);
        set(group, "transform", &format!("translate({x:.1} {y:.1}) scale({scale:.2})"))?;
        set(group, "data-node", &place.to_string())?;
        let (in_browser, in_room) = (seen.view.kind == Kind::Browser, seen.view.kind == Kind::Room);
        let shown = match view {
            NodeView { up: false, .. } if in_browser => "stored",
            NodeView { up: false, member: "none", .. } if in_room => "empty",
            NodeView { up: false, member: "guest", .. } => "has left",
            NodeView { up: false, .. } => "dead",
            NodeView { frozen: true, .. } => "frozen",
            NodeView { adopted: true, role, .. } if role != "leader" => "adopted",
            NodeView { member: "none", .. } => "not a member",
            NodeView { member: "learner", .. } => "learner",
            NodeView { quiesced: true, .. } => "idle",
            NodeView { role, .. } => role,
        };
        let tab = if in_browser { " in-tab" } else { "" };
        let class = format!("node{tab} {} {}", shown.replace(' ', "-"), colour(view.term));
        set(group, "class", &class)?;
        set_text(name, &view.name);
        let word = if in_room { "epoch" } else { "term" };
        set_text(
            term,
            &if view.term > 0 || !in_room {
                format!("{word} {}", view.term)
            } else {
                String::new()
            },
        );
        set_text(role, shown);
        set_text(said, if in_browser { "" } else { &seen.said[place] });
        let label = match shown {
            "empty" => "an empty slot".into(),
            _ => format!(
                "{}, {shown}, {word} {}, committed up to {}",
                view.name, view.term, view.commit
            ),
        };
        set(group, "aria-label", &label)
    }

    fn draw_links(&mut self, seen: &Seen) -> Result {
        let view = &seen.view;
        if self.drawn_links.is_empty() {
            let all = view.places.len();
            // In a room, guests only have links to relays.
            let first = if view.kind == Kind::Room { view.ring } else { 0 };
            let pairs =
                (0..view.ring).flat_map(|one| (first.max(one + 1)..all).map(move |it| (one, it)));
            for (one, other) in pairs.filter(|_| view.kind != Kind::Browser) {
                let (a, b) = (spot(view, one), spot(view, other));
                let [x1, y1, x2, y2] = [a.0, a.1, b.0, b.1].map(|n| format!("{n:.1}"));
                let ends = [("x1", &*x1), ("y1", &*y1), ("x2", &*x2), ("y2", &*y2)];
                let line = self.add(&self.links, "line", &ends)?;
                self.drawn_links.push((one, other, line));
            }
        }
        for (one, other, line) in &self.drawn_links {
            let cuts = &view.cuts;
            let is_cut = cuts.contains(&(*one, *other)) || cuts.contains(&(*other, *one));
            set(line, "class", if is_cut { "cut" } else { "" })?;
        }
        Ok(())
    }

    fn add_message(&self, message: &MessageView) -> Result<Element> {
        let class = format!("message {} {}", message.kind, colour(message.term));
        let id = message.id.to_string();
        let attributes = [
            ("class", &*class),
            ("data-message", &*id),
            ("tabindex", "0"),
            ("role", "button"),
            ("aria-label", &*message.says),
        ];
        let group = self.add(&self.messages, "g", &attributes)?;
        self.add(&group, "circle", &[("class", "reach"), ("r", "18")])?;
        let letters = message.mark.chars().count();
        if letters < 2 {
            let r = if letters == 0 { "6" } else { "11" };
            self.add(&group, "circle", &[("class", "dot"), ("r", r)])?;
        } else {
            let width = letters as f64 * 7.2 + 14.0;
            let (x, width) = ((-width / 2.0).to_string(), width.to_string());
            let pill = [
                ("class", "dot"),
                ("x", &*x),
                ("y", "-11"),
                ("width", &*width),
                ("height", "22"),
                ("rx", "8"),
            ];
            self.add(&group, "rect", &pill)?;
        }
        if letters > 0 {
            self.add(&group, "text", &[("y", "4.5")])?.set_text_content(Some(&message.mark));
        }
        Ok(group)
    }
}
