//! A lab in a frame of another page: its options, and the code of the frame.

use crate::session::Autoplay;

/// Each option as an address has it, and as the user is asked for it.
pub const OPTIONS: [(&str, &str); 5] = [
    ("caption", "Caption"),
    ("presets", "Presets"),
    ("break", "“Break it”"),
    ("knobs", "Parameters"),
    ("autoplay", "Autoplay"),
];

/// The list of options that has none of them.
pub const PAUSED: &str = "paused";

/// The greatest height of the picture in a frame, as `style/stage.css` has it.
const PICTURE_PX: u32 = 520;

/// Gives each frame the height that it sends (`static/frame.js`).
const SCRIPT: &str = r#"<script>addEventListener("message", ({ source, data }) => {
  for (const f of document.querySelectorAll("iframe")) if (f.contentWindow === source && data?.faultlineHeight) f.height = data.faultlineHeight;
});</script>"#;

/// The options of a frame, joined by commas.
#[derive(Clone, Copy)]
pub struct Embed<'a>(pub &'a str);

impl Embed<'_> {
    /// Whether one of the [`OPTIONS`] is on.
    pub fn has(self, option: &str) -> bool {
        self.0.replace("%2C", ",").split(',').any(|given| given == option)
    }

    /// A frame with options plays where they say so. One without plays as the whole page does.
    pub fn autoplay(self) -> Autoplay {
        if self.has("autoplay") {
            Autoplay::Always
        } else if self.has(PAUSED) || OPTIONS.iter().any(|(option, _)| self.has(option)) {
            Autoplay::Never
        } else {
            Autoplay::Starts
        }
    }

    /// The frame and its script. Where a site removes scripts, the frame keeps the height of the picture with
    /// what the options add.
    pub fn code(self, address: &str, title: &str) -> String {
        let address = address.replace('&', "&amp;").replace('"', "&quot;");
        let parts = [("caption", 104), ("presets", 40), ("knobs", 184)];
        let added: u32 = parts.iter().filter(|part| self.has(part.0)).map(|part| part.1).sum();
        let height = PICTURE_PX + 104 + added;
        format!(
            "<iframe src=\"{address}\" title=\"{title}\" width=\"100%\" height=\"{height}\" \
             style=\"border: 0\" loading=\"lazy\" allow=\"fullscreen; local-network-access\">\
             </iframe>\n{SCRIPT}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_of_a_frame_is_well_formed_and_has_the_script_of_the_manual() {
        let code = Embed("").code("https://example.org/#/lab/a?embed&seed=1", "A");
        assert!(code.contains("src=\"https://example.org/#/lab/a?embed&amp;seed=1\""), "{code}");
        assert!(include_str!("../../docs/hosting.md").contains(SCRIPT));
    }

    #[test]
    fn a_frame_with_options_plays_only_where_they_say_so() {
        let plays = ["", "1", "paused", "knobs", "knobs%2Cautoplay"].map(|it| Embed(it).autoplay());
        let [starts, never] = [Autoplay::Starts, Autoplay::Never];
        assert_eq!(plays, [starts, starts, never, never, Autoplay::Always]);
    }
}
