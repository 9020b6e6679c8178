//! The picture of the user's login: the page in the browser, and below it the messages that led there.

use super::{Latest, Page, Press, Visit};
use crate::oauth::params::Login;
use crate::oauth::scopes::{Scope, Status};
use crate::oauth::view::diagram_of_user;
use kernel::Frame;
use lab_kit::play::Extension;
use lab_kit::view::Scene;
use lab_kit::view::pick::{Hear, press};
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, label, window};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// The code of the example in RFC 6749.
const CODE: &str = "SplxlOBeZQQYbYS6WxSbIA";

struct Browser<'a> {
    visit: &'a Visit,
    has_state: bool,
    scene: &'a Scene,
    canvas: Canvas,
    /// The page below its heading.
    body: Rect,
}

pub(super) fn picture(visit: &Visit, frame: &Frame<'_, Login>, scene: &Scene) -> Html {
    let canvas = Canvas::of(scene.width);
    let rect = canvas.pick(Rect::new(110.0, 6.0, 480.0, 180.0), Rect::new(4.0, 2.0, 332.0, 154.0));
    let body = Rect { y: rect.y + 70.0, height: rect.height - 78.0, ..rect.inset(12.0, 0.0) };
    let top = rect.bottom() + canvas.pick(8.0, 4.0);
    canvas
        .svg(visit.summary(frame.model, frame.state))
        .child(Browser { visit, has_state: frame.model.state, scene, canvas, body }.draw(rect))
        .child(diagram_of_user(frame, canvas, top, &visit.name, visit.has_thief))
        .into()
}

impl Browser<'_> {
    fn draw(&self, rect: Rect) -> Tag {
        let Visit { name, page, .. } = self.visit;
        let state = if self.has_state { "&state=…" } else { "" };
        let (code, denial) =
            (["?code=", CODE, state].concat(), ["?error=access_denied", state].concat());
        let scopes = "?scope=openid+contacts.read+mail.read&…";
        let (address, query, heading) = match page {
            Page::Home => ("photos.example", "", "Photos: nobody is logged in".into()),
            Page::ToAccounts => ("photos.example/login", "", "Redirecting to Accounts…".into()),
            Page::Consent => (
                "accounts.example/authorize",
                scopes,
                ["May Photos log ", name, " in, and…"].concat(),
            ),
            Page::ToPhotos => {
                ("accounts.example/authorize", scopes, "Redirecting to Photos…".into())
            }
            Page::Code => ("photos.example/callback", &*code, "Photos has a one-time code".into()),
            Page::Exchanging => {
                ("photos.example/callback", &*code, "Photos exchanges the code…".into())
            }
            Page::LoggedIn => ("photos.example", "", ["✓ Logged in as ", name].concat()),
            Page::Denied => ("photos.example/callback", &*denial, "✕ Consent denied".into()),
            Page::Failed(_) => ("photos.example/callback", &*code, "✕ The login failed".into()),
        };
        let (is_at_accounts, x) =
            (matches!(page, Page::Consent | Page::ToPhotos), self.body.x - rect.x);
        let line = |down: f64, text: &str| label(rect.at(0.0, 0.0).moved(x, down), text).start();
        let heading = line(if query.is_empty() { 48.0 } else { 56.0 }, &heading).bold();
        let heading = heading.size(self.canvas.pick(Size::Large, Size::Normal));
        let content = match page {
            Page::Consent => self.consent(),
            Page::ToAccounts | Page::ToPhotos => tag!(g),
            _ => tag!(g).children(Scope::ALL.map(|scope| self.data(scope))),
        };
        tag!(g)
            .child(window(
                rect,
                address,
                if is_at_accounts { Colour::Owner(5) } else { Colour::Ink },
            ))
            .child(line(36.0, query).note().mono())
            .child(heading.within(self.body.width, 1))
            .child(content)
    }

    /// A checkbox for each scope, and the two answers.
    fn consent(&self) -> Tag {
        let row = |nth| self.body.row(nth, 3, 1.0);
        let choice = |scope: Scope| {
            let (row, is_ticked) = (row(scope as usize), self.visit.scopes.has(scope));
            let square = Rect::around(row.at(0.0, 0.5).moved(12.0, 0.0), 18.0, 18.0);
            let (tick, fill) = if is_ticked { ("✓", Fill::Solid) } else { ("", Fill::Outline) };
            let words = ["read your ", scope.data()].concat();
            let button = tag!(g, class: "login-press", role: "button", tabindex: "0",
                "aria-label": words.clone(), "aria-pressed": if is_ticked { "true" } else { "false" });
            tag!(g)
                .child(Tile::new(tick).colour(Colour::Owner(5)).fill(fill).draw(square))
                .child(label(row.at(0.0, 0.5).moved(30.0, 0.0), words).start())
                .child(label(row.at(1.0, 0.5).moved(-4.0, 0.0), scope.name()).end().note().mono())
                .child(self.pressing(button, &Press::Tick(scope), row))
        };
        let answer = |(nth, action, fill): (usize, Press, Fill)| {
            let (face, name) = (row(2).column(nth, 3, 8.0), Visit::name(&action));
            let button = tag!(g, class: "login-press", role: "button", tabindex: "0", "aria-label": name.clone());
            tag!(g)
                .child(Tile::new(name).colour(Colour::Owner(5)).fill(fill).draw(face))
                .child(self.pressing(button, &action, face))
        };
        tag!(g)
            .children(Scope::ALL.map(choice))
            .children([(0, Press::Allow, Fill::Solid), (1, Press::Deny, Fill::Outline)].map(answer))
    }

    fn pressing(&self, button: Tag, action: &Press, face: Rect) -> Tag {
        let (act, text) = (self.scene.callbacks.act.clone(), Visit::write(action));
        press(button, Hear::new(move |_| act.emit(text.clone()))).child(face.draw("face", 6.0))
    }

    /// Whether Photos may read some data, or what its latest try has brought.
    fn data(&self, scope: Scope) -> Tag {
        let status = scope.check(self.visit.token());
        let is_read = self.visit.latest == Some(Latest::Called(scope, status));
        let (note, colour, fill) = match (status, is_read) {
            (Status::Ok, true) => (
                ["✓ Ben, Carla, Dev", "✓ 2 new messages"][scope as usize].into(),
                Colour::Ok,
                Fill::Solid,
            ),
            (_, true) => (["✕ ", status.words()].concat(), Colour::Lost, Fill::Solid),
            (Status::Ok, _) => (["✓ scope ", scope.name()].concat(), Colour::Ok, Fill::Tint),
            (Status::Forbidden, _) => {
                (["✕ no scope ", scope.name()].concat(), Colour::Soft, Fill::Dashed)
            }
            (Status::Unauthorized, _) => {
                ("Photos has no token".to_owned(), Colour::Soft, Fill::Dashed)
            }
        };
        let tile = Tile::new(["Your ", scope.data()].concat()).note(note).colour(colour).fill(fill);
        let rect =
            self.body.inset(0.0, self.canvas.pick(12.0, 6.0)).column(scope as usize, 2, 10.0);
        tile.size(self.canvas.pick(Size::Large, Size::Normal)).draw(rect)
    }
}
