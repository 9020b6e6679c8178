//! Named recipes. The `cues` of a link are mostly the shortest counterexample that a search finds.

lab_kit::presets! { super::params::PARAMS;
    ["Latency and overhead"]
    "side-by-side", "Side by side", "seed=3",
        "All four lanes carry the same texts. In a green stretch the server may send at once. \
         Elsewhere it has to wait for a request. Look at how long each text waits.";
    "send", "Send a message", "by-hand=on&seed=2",
        "The server has a message for the page, which has not asked for it. Which of the four transports will \
         deliver it last?";
    "chatty", "A lively chat", "news-every=500&words-every=700&poll-every=1000&seed=5",
        "Page and server send something every few hundred milliseconds. Each text from the page \
         costs a request with all its headers, or a frame with six extra bytes.";
    "quiet", "Rarely any news", "news-every=8000&words-every=12000&poll-every=1000&seed=4",
        "Nearly every poll comes back with nothing new. The other three transports are silent \
         until there is something to send. Polling less often costs less, but news arrives later.";
    "new-connections", "A connection for each request", "keep-alive=off&poll-every=1200&seed=3",
        "No connection stays open after a request, so every request waits for a TCP handshake \
         first. Server-sent events and WebSocket hardly notice: each has one connection that \
         lasts.";

    ["Broken connections"]
    "cut-with-cursor", "Reconnected with a cursor", "news-every=700&seed=7",
        "Every connection breaks after three seconds. The page reconnects and sends a cursor, the \
         number of the last text that it received. The server sends the rest: late, but complete.",
        &[(56, 3_000_000, "cut")];
    "cut-without-cursor", "Reconnected without a cursor", "news-every=700&cursor=off&seed=7",
        "The same disconnect, but the page sends no cursor. A reopened WebSocket begins with the \
         present, and what was sent meanwhile is lost. Look for the crosses.",
        &[(56, 3_000_000, "cut")];

    ["Shortest losses"]
    "between-two-polls", "Lost between two polls",
        "way=long-polling&cursor=off&seed=1&cues=F_.2klcF_.2klcF_.2klcF_.7ps0FX1_.2klcF_F2X1_\
         .2klcF",
        "The shortest way to lose news by long polling without a cursor. The server has news while its last \
         response is still on its way. No request is open, so the server has nobody to send \
         it to.";
    "back-without-a-word", "Reconnected, and behind",
        "way=websocket&cursor=off&seed=1&cues=F_.2klcF_.2klcF_.2klcF_.2klcF_.556oFX1_A2_.w5eoF2_\
         .2klcF2_.2klcF2_.2klcF2",
        "The shortest way to lose news by a WebSocket without a cursor. The connection breaks \
         while news is on its way, and after the reconnect the server does not send it again. News \
         from while the page is away is lost in the same way.";
    "sent-is-not-heard", "Sent is not received",
        "way=websocket&cursor=off&seed=1&cues=F_.2klcF_.2klcF_.2klcF_.2klcF_.cuyoF1X1_A2_.w5eoF2_\
         .2klcF2_.2klcF2_.2klcF2",
        "The page sends a frame, and the connection breaks before the frame arrives. Sending had \
         reported no error, and nothing reports one now.";
}
