//! The presets. The `cues` of a link are mostly the shortest counterexample that a search finds.

lab_kit::presets! { super::params::PARAMS;
    ["The whole blog"]
    "at-work", "At work", "joins-after=5&writes=10&reads=8&seed=1",
        "Seven users write on three shards. Each shard makes its own ids, and timelines are merged \
         by these ids alone. After five seconds a fourth shard joins.";
    "write", "Write a post", "users=3&follows=2&first-posts=1&writes=0&reads=0&jitter=0&seed=1",
        "The author’s name decides the shard. That shard makes the post’s id from its own clock, and stores the \
         post. A timeline merges the posts of all shards by id.";
    "shard-down", "A shard is down", "patience=1500&follows=6&seed=2",
        "Shard 3 crashes after three seconds. Pages wait for it, then come without its posts and \
         say so. No page with a missing post calls itself complete.",
        &[(36, 3_000_000, "crash 3")];
    "by-hand", "Two users, by hand",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&seed=1",
        "Nothing happens by itself. Write, read, turn pages, add and remove shards; deliver, lose \
         and duplicate messages. Or let the tab Check try every order.",
        &[(1, 0, "home 0")];
    "write-and-page", "Write a post, pages by offset",
        "users=3&follows=1&first-posts=2&rows=2&paging=offset&writes=0&reads=0&jitter=0&seed=1",
        "The author’s name decides the shard, and that shard makes the post’s id. A timeline merges the posts of \
         several shards by id.";

    ["Pages"]
    "busy-offset", "Offset pagination",
        "paging=offset&writes=25&deletes=20&reads=8&pages=3&rows=4&follows=6&seed=1",
        "Many users write while others turn pages. The next page skips as many rows as were read. \
         Each new post pushes a row onto the next page, where it is read again.";
    "busy-cursor", "Cursor pagination",
        "paging=cursor&writes=25&deletes=20&reads=8&pages=3&rows=4&follows=6&seed=1",
        "The same users write and read at the same moments. Here the next page begins after the id \
         of the last row, and every row comes once.";
    "offset-repeats", "Read twice",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&paging=offset&seed=1&cues=A_A_.6fhcF2_F2_F_.6fhcF1_F_A1_.6fhcF1_\
         .6fhcF1_F1_.6fhcF1",
        "A user writes a post between two pages. The next page skips as many rows as were read. So it begins with \
         the last row of the first page.";
    "offset-skips", "A skipped post",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&paging=offset&seed=1&cues=A1_A_.6fhcF1_F2_F_.6fhcF1_F_A1_.6fhcF1_\
         .6fhcF1_F1_.6fhcF1",
        "Between two pages a user deletes a post that was already read. All later rows move up \
         by one, and the next page skips one of them.";
    "cursor", "Read once",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&seed=1&cues=A_A_.6fhcF2_F2_F_.6fhcF1_F_A1_.6fhcF1_.6fhcF1_F1_\
         .6fhcF1",
        "The same actions as in “Read twice”, but with a cursor: the next page has everything \
         older than the last row, whatever was written since.";

    ["Ids"]
    "counting", "1, 2, 3 on every shard",
        "keys=auto-increment&joins-after=5&writes=14&reads=8&seed=1",
        "Each shard counts by itself, so posts on two shards share ids. Timelines are merged by id \
         and lose rows. When a shard joins, the posts that move to it meet others with the same \
         id.";
    "collision", "Two posts, one id",
        "shards=2&users=2&follows=1&first-posts=0&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&keys=auto-increment&seed=1&cues=A_.6fhcF_A1_.6fhcF",
        "Two shards count by themselves. Each stores one post, and both posts get the id 1.";
    "stride", "Strides collide",
        "shards=2&users=2&follows=1&first-posts=3&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&keys=stride&seed=1&cues=A6_.6fhcF_.6fhcF_.6fhcF_A3_.6fhcF",
        "Two shards count in steps of two, so their ids differ. Then a third shard joins and \
         counts in steps of three, and two posts get the same id.";

    ["Resharding"]
    "hasty", "Switched too early",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&moving=switch-first&seed=1&cues=A7_A2_.6fhcF1_.6fhcF",
        "The directory already names the new shard, but the user’s posts are not copied yet. A \
         reader gets a timeline with holes that calls itself complete.";
    "skew", "Ids go backwards",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&skew=6&floor=off&seed=1&cues=A7_.6fhcF_.6fhcF_.6fhcF_A3_.6fhcF",
        "A user moves to a shard whose clock is behind. Their next post gets a smaller id than the \
         one before.";
    "floor", "Ids keep rising",
        "shards=2&users=2&follows=1&first-posts=2&kept=6&rows=2&writes=0&reads=0&jitter=1500&\
         patience=0&tick=30000&skew=6&seed=1&cues=A7_.6fhcF_.6fhcF_.6fhcF_A3_.6fhcF",
        "The same actions, but the user’s last id moves along. The new shard makes only greater \
         ids, ahead of its own clock, until the clock has caught up.";
}
