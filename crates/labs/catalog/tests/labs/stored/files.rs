//! A link names a loaded file by the digest of what was read from it.

use lab_kit::Entry;

/// Tables as people save them. Each serves as keys for the ring, and as posts for the blog.
const TABLES: [(&str, &str); 7] = [
    ("plain.csv", "user,text,key\nZoë,Grüße,a\nRené,café crème,b\nBob,ça va,c\nAda,€5,d\n"),
    ("semicolons.csv", "user;text;key\r\nZoë;1,5;a\r\nRené;\"a;b\";b\r\nBob;x;c\r\nAda;y;d\r\n"),
    ("tabs.tsv", "user\ttext\tkey\nZoë\t5\" disk\ta\nRené\t\"b\"\tb\nBob\tx\tc\nAda\ty\td\n"),
    (
        "quotes.csv",
        "user,text,key\nZoë,\"two\r\nlines\",\"a,\"\"1\"\"\"\nRené, \"b, c\", \"b\"\nBob,\"c\" d,c\"\nAda,y,d",
    ),
    ("title.csv", "Export\r\rUser,Text,Key\rZoë,a,a\r\r# note\rRené,b,b\rBob,x,c\rAda,y,d\r"),
    ("bars.txt", "user|text|key\nZoë|a|a\nRené|b|b\nBob|x|c\nAda|y|d\n"),
    ("unclosed.csv", "user,text,key\nZoë,\"a,a\nRené,b,b\nBob,x,c\nAda,y,d\nEve,z,e\n"),
];

/// The text in UTF-8 without and with a byte order mark, in both forms of UTF-16, and as Excel's Latin-1.
fn encoded(text: &str) -> [Vec<u8>; 5] {
    let marked = format!("\u{feff}{text}");
    [
        text.into(),
        marked.clone().into(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        text.chars().map(|letter| u8::try_from(letter).unwrap_or(0x80)).collect(),
    ]
}

/// A line for each table, if the lab loads files. The encoding does not change a digest.
pub fn digests(entry: &Entry) -> Vec<String> {
    let Some(intake) = entry.input.intake else { return Vec::new() };
    let line = |(name, text): (&str, &str)| {
        let digests =
            encoded(text).map(|bytes| intake.read(name, &bytes, None).ok().map(|data| data.digest));
        assert!(digests.iter().all(|digest| *digest == digests[0]), "{name}: {digests:x?}");
        let digest = digests[0].map_or("refused".to_owned(), |digest| format!("{digest:016x}"));
        format!("  file {name} {digest}")
    };
    TABLES.map(line).into()
}
