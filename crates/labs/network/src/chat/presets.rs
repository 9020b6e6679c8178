//! Named recipes. The `cues` of a link are mostly the shortest counterexample that a search finds.

lab_kit::presets! { super::params::PARAMS;
    ["A chat that works"]
    "two-servers", "Two servers, one room", "seed=1",
        "Three people chat over two servers that share a log. Press “Break it” to crash one. Its \
         clients reconnect to the other server, receive what they missed, and resend what may have \
         been lost.";
    "send", "Send a message", "people=2&talk=0&seed=1",
        "A server stores each message in the room’s log, and then broadcasts it. Send one, and watch it \
         travel from Ada to Bob.";
    "one-server", "One server, one disk", "servers=1&seed=2",
        "Nobody receives a message before it is on the disk. Crash the server at any moment: every \
         acknowledged message is still there when it is back.";
    "two-rooms", "Two rooms, two servers", "people=4&rooms=2&talk=20&seed=1",
        "Ada and Bob are in one room, Cleo and Dan in the other, and each server hosts both. \
         Messages are in order within a room, not between rooms. So neither room waits for the \
         other.";
    "slow-reader", "A slow reader", "servers=1&talk=25&outbox=4&seed=1",
        "Cleo reads slowly. Her send queue on the server holds four messages. When it is \
         full, the server disconnects her. She reconnects and resumes where she was, and nobody \
         else notices.",
        &[(1, 0, "slow 3")];

    ["After a broken connection"]
    "never-again", "Never resent", "people=2&talk=0&servers=1&after-a-cut=never-again&seed=1",
        "Ada’s connection breaks while her message is on its way, and her client never resends it. \
         The message is lost, though the server has kept its promise: it never acknowledged the message.",
        &[(1, 0, "say 1"), (2, 300_000, "cut 1"), (3, 350_000, "say 2"), (4, 400_000, "say 2")];
    "new-number", "Resent, seen twice",
        "people=2&talk=0&servers=1&storing=1500&after-a-cut=new-number&seed=1&cues=A_.cuyoF_A2_\
         .apswF_.cuyoF_.8kn4F_.4abkF_.8kn4F_.4abkF_.w5eoF1_.cuyoF1",
        "Ada’s connection breaks before she gets an acknowledgement. Her client resends the \
         message as a new one. The first copy had arrived, so everybody sees the message twice.";
    "same-number", "Resent, seen once",
        "people=2&talk=0&servers=1&storing=1500&seed=1&cues=A_.cuyoF_A2_.apswF_.cuyoF_.8kn4F_\
         .4abkF_.8kn4F_.4abkF_.w5eoF1_A",
        "The same actions as in “Resent, seen twice”, but the message keeps its id. The server \
         recognises the duplicate and answers where the message is stored. Then Ada sends a new \
         message, A2.";

    ["Mistakes of the server"]
    "early-ack", "Acknowledged too early",
        "people=2&talk=0&servers=1&mistake=early-ack&seed=1&cues=A_.cuyoF_.cuyoF1_A6X_.8kn4A4_A1",
        "The server acknowledges the message when it arrives, and crashes before it has written \
         it. The author’s client will not resend it, and nobody ever sees it.";
    "by-time", "Resumed by time",
        "people=2&talk=0&servers=1&mistake=by-time&storing=700&seed=1&cues=A_A1_.cuyoF_F_.f04gF_\
         .cuyoF_.255sF1_A2_.apswF1_.cuyoF1_.cuyoF1",
        "Ada sends A1 before Bob sends B1, but the server stores B1 first. Ada receives B1 and is \
         disconnected. Then her client asks only for messages newer than B1. A1 is older, so she \
         never sees it.";
    "no-order", "Broadcast out of order",
        "people=2&talk=0&servers=1&mistake=no-order&seed=1&cues=A_.cuyoF_.8kn4F_F_A_.cuyoF_\
         .8kn4F_F_F1_F_A1",
        "The server does not use one send queue for each reader. It sends every message \
         separately, so a later message can arrive first. Ada sees A1 first, Bob sees A2 first.";
    "early-welcome", "Resumed at a lagging server",
        "people=2&talk=0&mistake=early-welcome&latency=100&storing=2500&seed=1&cues=A_.255sF_\
         .1hl0gF_.1hl0gF_.255sF_A3_.apswF1X_.255sF_F1_.255sF_F_A1",
        "Bob receives A1 from server 2 and reconnects to server 1, which does not have A1 yet. \
         Server 1 lets him in at its own, older offset. Then it gets A1 from the log and \
         broadcasts it. Bob sees A1 twice.";
    "every-room", "Broadcast to every room",
        "people=2&rooms=2&talk=0&servers=1&mistake=every-room&seed=1&cues=A_.cuyoF_.8kn4F_\
         .cuyoF1_A1_.cuyoA_.cuyoA1",
        "The server broadcasts to everybody who is connected to it. Bob is in a room of his own, \
         and still sees what Ada sends in hers. Then his client names an offset that his room \
         does not have. So the server refuses his messages.";

    ["By hand"]
    "by-hand", "Two people, by hand", "people=2&talk=0&servers=1&seed=1",
        "After three messages nobody sends anything by themselves. Send, disconnect, crash, \
         deliver and delay as you like, and let the tab Check try all of it.",
        &[(1, 0, "say 1"), (2, 100_000, "say 2"), (3, 400_000, "say 1")];
    "two-by-hand", "Two servers, by hand", "people=2&talk=0&seed=1",
        "The same with two servers and the log that they share. You can partition either server \
         from the log, so that the two cannot reach each other.",
        &[(1, 0, "say 1"), (2, 100_000, "say 2"), (3, 400_000, "say 1")];
}
