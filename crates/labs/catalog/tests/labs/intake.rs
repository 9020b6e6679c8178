//! Users' files keep the digests that released links name.

tests! {
    all_labs: released_digests_stay;
    all_labs: a_link_finds_its_file_in_an_encoding_that_is_not_detected;
}

/// The digests are those of the first release.
fn released_digests_stay() {
    let digest = |lab, name, file: &str, sought| {
        let intake = labs::find(lab).and_then(|entry| entry.input.intake).unwrap();
        intake.read(name, file.as_bytes(), sought).unwrap().digest
    };
    for (lab, name, file, released) in [
        ("hash-ring", "a.txt", "Lovelace, Ada\n\n#b\nc d\n", 0x6f7a_2118_bbe8_6166),
        (
            "hash-ring",
            "a.csv",
            "id,key,weight\r\n1,\"a, b\",2\r\n2,c,3\r\n3,d,4\r\n4,e,5\r\n",
            0x03d1_2b4a_b894_a41c,
        ),
        (
            "hash-ring",
            "a.txt",
            "[shards]\nname,weight,zone\neu,1,7\nus\n[keys]\na\nb\nc\nd\n",
            0x7121_581c_e46e_9f65,
        ),
        (
            "blog",
            "a.csv",
            "user,text,date\nAda,\"a\r\nb\",2024-05-01\nBob, \"c\" d,x\n",
            0xc9a3_c3e0_4dd4_27f1,
        ),
        (
            "blog",
            "a",
            "{\"user\":\"a\",\"text\":\"b\",\"at\":\"2024-05-01T08:00:00Z\"}\nx\n{\"user\":\"Ada\",\"text\":\"c\"}\n{\"user\":\"Bob\",\"text\":\"d\"}",
            0xc2dd_6e7d_dbea_d99f,
        ),
    ] {
        assert_eq!(digest(lab, name, file, None), released, "{file}");
    }
    // That release took headers, padding and totals for keys. Its links open all the same.
    for (lab, name, file, released) in [
        ("hash-ring", "a.txt", "email\n\"a\" \nb\nc\nd", 0x076f_94e7_da6b_fedb),
        ("hash-ring", "a.csv", "key,n\n a,1\nb,1\nd,1\ne,1\nTotal,1\n", 0x2079_6d77_9802_c8be),
    ] {
        assert_ne!(digest(lab, name, file, None), released, "{file}");
        assert_eq!(digest(lab, name, file, Some(released)), released, "{file}");
    }
}

fn a_link_finds_its_file_in_an_encoding_that_is_not_detected() {
    let digest = |lab, bytes: &[u8], sought| {
        let intake = labs::find(lab).and_then(|entry| entry.input.intake).unwrap();
        intake.read("a.csv", bytes, sought).ok().map(|data| data.digest)
    };
    let posts = "user,text\nZoë,Grüße\nBob,b\nAda,c\nEve,d\n";
    let unmarked = Vec::from_iter(posts.encode_utf16().flat_map(u16::to_le_bytes));
    let damaged = [posts.as_bytes(), b"Ian,\xff\n"].concat();
    let sought = digest("blog", posts.as_bytes(), None);
    assert!(sought.is_some());
    for file in [unmarked, damaged] {
        assert_ne!(digest("blog", &file, None), sought);
        assert_eq!(digest("blog", &file, sought), sought);
    }
}
