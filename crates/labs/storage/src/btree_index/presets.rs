//! Named recipes.

lab_kit::presets! { super::params::PARAMS;
    ["Keys and memory"]
    "four-keys", "Four keys", "seed=7",
        "The same rows with four kinds of keys. Three kinds ascend and go to the last page, UUIDv4 \
         goes to any page. Watch its tree outgrow the pool: from then on nearly every row reads \
         and writes a page.";
    "one-tree", "One tree, your keys", "split=middle&by-hand=on&seed=7",
        "The leaves hold the sorted keys, and the root leads to the right leaf. Insert 42: its \
         leaf is full already. Then find a key, or scan a range such as 20-60.";
    "everything-fits", "Everything fits", "pool=2048&seed=7",
        "The same, with room in memory for every page: nothing is read, whatever the key. One cost \
         of random keys remains: their pages are only two thirds full.";
    "an-index-beside-it", "A secondary index", "index=on&pool=64&seed=7",
        "Another column has an index too, whose order differs from that of any key. So all four \
         tables wait for the disk. The entries hold the row’s key: with keys of 16 bytes the index \
         is larger than with 8.";
    "small-pool", "One tree, eight pages of memory", "split=middle&pool=8&by-hand=on&seed=7",
        "The leaves hold the sorted keys, and the root leads to the right leaf. Eight pages fit in \
         memory, and new rows get random ids. Insert 42: its leaf is full already. Then find a \
         key, or scan a range such as 20-60.";

    ["Splits"]
    "always-in-the-middle", "Always in the middle", "split=middle&pool=2048&seed=7",
        "Every full page is split in the middle, as in the textbook. Where keys ascend, each page \
         that is left behind stays half empty for ever.";
    "neighbours-share", "Neighbours share", "split=shared&seed=7",
        "Full pages share rows with their neighbours before they are split, as in SQLite. Random \
         keys then fill pages to nearly 90 per cent, but still go to any page.";
    "a-little-late", "Rows out of order", "late=4&page=2048&rows=8000&batch=10&pool=32&seed=7",
        "Rows arrive a little out of order. A page that was left behind full has no room for a \
         late row, and is split. The leaves of ascending keys stay half empty: set “Fill factor” \
         to 90.";

    ["Small and large"]
    "every-order", "Every order", "page=128&pool=4&late=8&rows=8&batch=1&rate=2&row=32&seed=7",
        "Eight rows that may arrive in any order, two to a page: few enough for the tab Check to \
         try all 40,320 orders.",
        &[(10, 5_000_000, "look-up:any"), (11, 6_000_000, "look-up:recent"),
          (12, 7_000_000, "rebuild")];
    "a-busy-table", "A busy table", "rate=20000&batch=20&rows=20000&page=2048&pool=64&seed=7",
        "Four workers make 20,000 rows a second. Twenty rows share each millisecond, so ids by \
         time no longer ascend row by row.";
    "a-hundred-thousand", "A hundred thousand rows",
        "page=4096&row=100&pool=256&rows=100000&batch=20&rate=1000&seed=7",
        "Pages of 4,096 bytes and rows of 100 bytes, as in a real database. Play it fast.";
}
